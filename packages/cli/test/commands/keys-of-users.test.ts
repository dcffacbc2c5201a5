/** Proves that scopes, expiry times, tokens and master keys of users can be changed from a shell. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { systemTime } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { runCommand, type Completed } from '../captured-io.ts';

interface Shell {
  readonly directory: string;
  readonly run: (words: readonly string[], stdin?: string) => Promise<Completed>;
}

function shell(): Shell {
  const directory = freshDirectory();
  writeFileSync(join(directory, 'old.key'), '1'.repeat(64));
  writeFileSync(join(directory, 'new.key'), '2'.repeat(64));
  const env = { HTKV_MASTER_KEY: '1'.repeat(64) };
  const run = (words: readonly string[], stdin = ''): Promise<Completed> =>
    runCommand([...words, '-d', join(directory, 'store')], { env, stdin: [stdin] });
  return { directory, run };
}

test('a scope that servers do not use is stored with a warning', async () => {
  const { run } = shell();
  await run(['user', 'add', 'ada'], 'secret\n');
  const scopes = ['readonly', 'read:orders/', 'write@shop', 'metrics'].flatMap((scope) => ['--scope', scope]);
  const created = await run(['apikey', 'create', 'ada', ...scopes]);
  const updated = await run(['apikey', 'update', created.stdout.slice(0, 20), ...scopes]);
  for (const { code, stderr } of [created, updated])
    expect([code, stderr.match(/warning: the scope \S+/g)]).toEqual([0, ['warning: the scope "readonly"']]);
});

test('what an API key may do is shown and changed', async () => {
  const { run } = shell();
  await run(['user', 'add', 'ada'], 'secret\n');
  const keyId = (await run(['apikey', 'create', 'ada', '--scope', 'admin'])).stdout.slice(0, 20);
  const update = ['apikey', 'update', keyId];
  const words = ['--scope', 'read', '--scope', 'write@shop', '--label', 'ci', '--expires', '2100-01-01'];
  expect(await run([...update, ...words])).toMatchObject({ code: 0, stdout: '' });
  const listed = async (): Promise<string> => (await run(['apikey', 'list', 'ada'])).stdout;
  expect(await listed()).toBe(`${keyId}\tci\tread write@shop\t2100-01-01T00:00:00.000Z\tnever\n`);
  const changed = await run([...update, '--expires', 'never', '--json']);
  expect(JSON.parse(changed.stdout)).toMatchObject({ keyId, label: 'ci', scopes: ['read', 'write@shop'] });
  expect(await listed()).toBe(`${keyId}\tci\tread write@shop\tnever\tnever\n`);
  await run([...update, '--expires', '90d']);
  const days = (Date.parse((await listed()).split('\t')[3]!) - systemTime()) / 86_400_000;
  expect(Math.round(days)).toBe(90);
  const rotate = ['apikey', 'rotate', keyId];
  expect(await run([...rotate, '--overlap', '10m'])).toMatchObject({ code: 0 });
  expect(await run([...rotate, '--overlap', '10m', '--overlap-ms', '1'])).toMatchObject({ code: 2 });
  for (const wrong of [[], ['--expires', 'soon'], ['--expires', '2001-01-01']])
    expect(await run([...update, ...wrong])).toMatchObject({ code: 2, stdout: '' });
  expect(await run(['apikey', 'update', 'key-0123456789abcdef', '--label', 'x'])).toMatchObject({ code: 3 });
});

test('all API keys of a user end together, by themselves or with a new password', async () => {
  const { run } = shell();
  await run(['user', 'add', 'ada'], 'secret\n');
  const count = async (): Promise<number> =>
    (await run(['apikey', 'list', 'ada', '--json'])).stdout.split('\n').length - 1;
  for (const _ of [1, 2]) await run(['apikey', 'create', 'ada']);
  expect(await run(['apikey', 'revoke', '--all', 'ada'])).toMatchObject({ code: 2 });
  expect(await count()).toBe(2);
  expect(await run(['apikey', 'revoke', '--all', '--yes', '--json', 'ada'])).toMatchObject({
    stdout: '{"revoked":2}\n',
  });
  await run(['apikey', 'create', 'ada']);
  expect(await run(['user', 'passwd', 'ada'], 'secret\nsecond\n')).toMatchObject({ code: 0 });
  expect(await count()).toBe(1);
  expect(await run(['user', 'passwd', '--revoke-keys', 'ada'], 'second\nthird\n')).toMatchObject({ code: 0 });
  expect(await count()).toBe(0);
});

test('a store is re-encrypted with another master key, also after the loss of the old one', async () => {
  const { directory, run } = shell();
  await run(['user', 'add', 'ada'], 'secret\n');
  await run(['apikey', 'create', 'ada']);
  const [oldKey, newKey] = ['old.key', 'new.key'].map((name) => join(directory, name)) as [string, string];
  const rewrap = ['rewrap', '--json', '--master-key-file', newKey];
  expect(await run(rewrap)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('CRYPTO_KEY_UNKNOWN') as unknown,
  });
  expect(await run([...rewrap, '--old-master-key-file', oldKey])).toMatchObject({
    code: 0,
    stdout: '{"examined":3,"rewrapped":1,"discarded":0,"failures":[]}\n',
  });
  expect(await run(['apikey', 'create', 'ada'])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^error: wrong master key: .*\(CRYPTO_KEY_UNKNOWN\)/) as unknown,
  });
  expect(await run(['apikey', 'create', 'ada', '--master-key-file', newKey])).toMatchObject({ code: 0 });

  const lost = ['rewrap', '--discard-lost', '--master-key-file', oldKey];
  expect(await run(lost)).toMatchObject({ code: 2 });
  expect(await run([...lost, '--yes'])).toMatchObject({
    code: 0,
    stderr: '2 records, 0 re-encrypted, 2 discarded\n',
  });
  expect(await run(['user', 'passwd', 'ada'], 'secret\nsecond\n')).toMatchObject({ code: 0 });
});
