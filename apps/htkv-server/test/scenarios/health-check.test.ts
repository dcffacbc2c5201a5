/** Proves that the health check of the image finds the server by its own settings. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { addressOf, freshDirectory, start } from '../program.ts';

const script = join(import.meta.dirname, '../../deploy/health-check.ts');
const fixtures = join(import.meta.dirname, '../../../../packages/server/test/fixtures');
const TLS = { TLS_CERT_FILE: join(fixtures, 'localhost.crt'), TLS_KEY_FILE: join(fixtures, 'localhost.key') };

async function exitCodeOfCheck(env: Record<string, string>): Promise<unknown> {
  const check = spawn(process.execPath, ['--experimental-strip-types', script], { env, stdio: 'ignore' });
  return (await once(check, 'exit'))[0];
}

test('it follows the port and TLS, and fails for a server that it cannot talk to', async () => {
  const { port } = new URL(await addressOf(start([], { ...TLS, DATA_DIR: freshDirectory() })));
  for (const HTTP_HOST of ['0.0.0.0', '*'])
    expect(await exitCodeOfCheck({ ...TLS, HTTP_HOST, HTTP_PORT: port })).toBe(0);
  expect(await exitCodeOfCheck({ HTTP_PORT: port })).toBe(1);
});
