/** Proves that a damaged user or API key is named, keeps no other from being listed, and can be deleted. */
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand, type Completed } from '../captured-io.ts';

const env = { HTKV_MASTER_KEY: '0123456789abcdef'.repeat(4) };

test('what is damaged is named after the rest of the list, and deleted by its id', async () => {
  const dataDir = join(freshDirectory(), 'store');
  const run = (words: readonly string[], stdin = ''): Promise<Completed> =>
    runCommand([...words, '-d', dataDir], { env, stdin: [stdin] });
  const ada = (await run(['user', 'add', 'ada'], 'secret\n')).stdout.trimEnd();
  const bob = (await run(['user', 'add', 'bob'], 'secret\n')).stdout.trimEnd();
  const keys = [];
  for (const label of ['one', 'two'])
    keys.push((await run(['apikey', 'create', 'ada', '--label', label])).stdout.slice(0, 20));
  const bobsKey = (await run(['apikey', 'create', 'bob'])).stdout.slice(0, 20);
  const engine = await SingleNodeEngine.open({ dataDir });
  await engine.put(`auth/user/${bob}`, 'damaged');
  await engine.put(`auth/apikey/${keys[1]}`, 'damaged');
  await engine.close();

  const named = (what: string): unknown =>
    expect.stringMatching(new RegExp(`^error: .*${what} .*\\(AUTH_RECORD_CORRUPT\\)\\n$`));
  expect(await run(['user', 'list'])).toMatchObject({
    code: 1,
    stdout: `ada (${ada})\n`,
    stderr: named(bob),
  });
  const listed = await run(['apikey', 'list', 'ada']);
  expect(listed).toMatchObject({ code: 1, stderr: named(keys[1]!) });
  expect(listed.stdout).toMatch(/^key-\S+\tone\t.*\n$/);
  expect(await run(['apikey', 'revoke', '--yes', keys[1]!])).toMatchObject({ code: 0 });
  expect((await run(['apikey', 'list', bob])).stdout).toContain(bobsKey);
  expect(await run(['apikey', 'revoke', '--all', '--yes', '--json', bob])).toMatchObject({
    code: 0,
    stdout: '{"revoked":1}\n',
  });
  expect(await run(['user', 'delete', '--yes', bob])).toMatchObject({ code: 0 });
  expect(await run(['user', 'list'])).toMatchObject({ code: 0, stderr: '' });
  expect(await run(['apikey', 'list', 'ada'])).toMatchObject({ code: 0, stderr: '' });
});
