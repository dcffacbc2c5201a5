/** An export skips the values whose files are missing, and names each key once. */
import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

test('the other entries are written, and the command fails at its end', async () => {
  const dataDir = freshDirectory();
  const engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 20, ballastBytes: 0 });
  // More of them than a command has attempts beside a service.
  const lost = [...Array.from({ length: 11 }, (_, index) => `lost-${index + 10}`), 'too-lost'];
  for (const key of lost) await engine.put(key, new Uint8Array(300_000));
  for (const key of ['first', 'middle', 'worth']) await engine.put(key, 'kept');
  await engine.checkpoint();
  await engine.close();
  for (const path of globSync(join(dataDir, 'value-*'))) rmSync(path);

  const { code, stdout, stderr } = await runCommand(['export', '-d', dataDir]);
  expect(code).toBe(5);
  expect(stdout.match(/(?<="key":")[^"]+/g)).toEqual(['first', 'middle', 'worth']);
  expect(stderr.match(/lost-\d+|too-lost/g)).toEqual(lost);
  expect(stderr).toContain('12 of the values could not be read');
});
