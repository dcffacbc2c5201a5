/** Proves that a range of keys is only removed when its number was confirmed, and that nothing beside it is. */
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';

const ENTRIES = ['a', 'session:1', 'session:2', 'session:3', 'z'].map((key) => [key, '1'] as const);

test('without a terminal a range needs --yes', async () => {
  const dataDir = await storeOf(ENTRIES);
  const remove = (...words: string[]): ReturnType<typeof runCommand> =>
    runCommand(['delete', '-d', dataDir, '--prefix', 'session:', ...words]);
  const keys = async (): Promise<string> => (await runCommand(['keys', '-d', dataDir])).stdout;
  expect(await remove()).toMatchObject({ code: 2, stdout: '' });
  expect(await keys()).toBe('a\nsession:1\nsession:2\nsession:3\nz\n');
  expect(await remove('--lt', 'session:2', '--yes')).toMatchObject({
    code: 0,
    stderr: '1 key removed, on disk\n',
  });
  expect(await remove('-y', '--json')).toMatchObject({
    code: 0,
    stdout: '{"outcome":"removed","count":2}\n',
  });
  expect(await keys()).toBe('a\nz\n');
  expect(await remove('-y')).toMatchObject({ code: 3 });
  expect(await remove('-y', '--ignore-missing')).toMatchObject({ code: 0 });
});

const RECORDS = ['auth/secret', 'auth/user/usr-0123456789abcdef'];

test.for<[words: string[], left: string[], said: RegExp]>([
  [['--prefix', 'auth/'], ['a', ...RECORDS], /^2 keys removed.*\n.* kept: 2; use --all/],
  [['--gte', 'a'], RECORDS, /^3 keys removed.*\n.* kept: 2; use --all/],
  [['--prefix', 'auth/', '--all'], ['a'], /^4 keys removed.*\n.*user and API key records deleted: 2/],
  [['--prefix', 'auth/user/'], ['a', 'auth/config', 'auth/secret', 'auth/z'], /API key records deleted: 1/],
])('records of users are never removed silently: %j', async ([words, left, said]) => {
  const dataDir = await storeOf(['a', 'auth/config', 'auth/z', ...RECORDS].map((key) => [key, '1'] as const));
  expect((await runCommand(['delete', '-d', dataDir, '--yes', ...words])).stderr).toMatch(said);
  expect((await runCommand(['keys', '-d', dataDir, '--all'])).stdout).toBe(`${left.join('\n')}\n`);
});

test.for<[words: string[], left: string[]]>([
  [['--prefix', 'a'], RECORDS],
  [['--prefix', ''], RECORDS],
  [['--gte', 'auth/'], RECORDS],
  [['--prefix', 'a', '--all'], []],
  [['--prefix', 'auth/'], []],
  [['--gte', 'auth/a', '--lt', 'auth/z'], []],
  [['--gte', 'auth/', '--lt', 'auth0'], []],
])('if only records of users are left, a range must name them: %j', async ([words, left]) => {
  const dataDir = await storeOf(RECORDS.map((key) => [key, '1'] as const));
  expect(await runCommand(['delete', '-d', dataDir, '--yes', ...words])).toMatchObject({
    code: 0,
    stderr: expect.stringContaining(left.length > 0 ? 'records kept: 2' : 'records deleted: 2'),
  });
  const { stdout } = await runCommand(['keys', '-d', dataDir, '--all']);
  expect(stdout).toBe(left.map((key) => `${key}\n`).join(''));
});
