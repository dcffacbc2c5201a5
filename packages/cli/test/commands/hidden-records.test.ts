/** Proves that lists and counts are of the user's own entries, and say what they leave out; exports carry everything. */
import { AUTH_RANGES } from '@htkv/auth';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';

const ENTRIES = ['a', 'auth', 'auth/secret', 'auth/user/usr-1', 'auth0', 'z'].map(
  (key) => [key, '1'] as const,
);
const TOLD = 'user and API key records not shown: 2; use --all to include them\n';

test.for<[words: string[], keys: string[], stderr: string]>([
  [[], ['a', 'auth', 'auth0', 'z'], TOLD],
  [['--reverse'], ['z', 'auth0', 'auth', 'a'], TOLD],
  [['--reverse', '--limit', '3'], ['z', 'auth0', 'auth'], TOLD],
  [['--limit', '3'], ['a', 'auth', 'auth0'], TOLD],
  [['--gte', 'auth/t', '--lte', 'y'], ['auth0'], TOLD.replace('2', '1')],
  [['--prefix', 'auth/'], [], TOLD],
  [['--gt', 'auth0'], ['z'], ''],
  [['--all'], ['a', 'auth', 'auth/secret', 'auth/user/usr-1', 'auth0', 'z'], ''],
])('%j shows %j', async ([words, keys, stderr]) => {
  const dataDir = await storeOf(ENTRIES);
  const shown = keys.map((key) => `${key}\n`).join('');
  expect(await runCommand(['keys', '-d', dataDir, ...words])).toMatchObject({ stdout: shown, stderr });
  expect(await runCommand(['list', '-k', '-d', dataDir, ...words])).toMatchObject({ stdout: shown, stderr });
  const { stdout, stderr: said } = await runCommand(['scan', '-k', '-d', dataDir, ...words]);
  expect(stdout).toBe(shown);
  expect(said).toContain(stderr);
  if (words.includes('--limit') || words.includes('--reverse')) return;
  expect(await runCommand(['count', '-d', dataDir, ...words])).toMatchObject({
    stdout: `${keys.length}\n`,
    stderr,
  });
});

test('an export has all of them', async () => {
  const { stdout, stderr } = await runCommand(['export', '-d', await storeOf(ENTRIES)]);
  expect({ lines: stdout.trimEnd().split('\n').length, stderr }).toEqual({
    lines: ENTRIES.length,
    stderr: '',
  });
});

test("a program's own keys below auth/ are shown, however close to a record they are", async () => {
  const own = [
    'auth/',
    'auth/apikey/stripe',
    'auth/secret/1',
    'auth/secrets',
    'auth/session/1',
    'auth/user',
    'auth/user/42',
    'auth/user/settings',
    'auth/user0',
    'auth/users/1',
  ];
  const dataDir = await storeOf(
    [...own, ...AUTH_RANGES.map(({ gte }) => gte)].map((key) => [key, '1'] as const),
  );
  const printed = async (...words: string[]): Promise<string[]> =>
    (await runCommand([...words, '-d', dataDir, '--prefix', 'auth/'])).stdout.trimEnd().split('\n');
  expect(await printed('keys')).toEqual(own);
  expect(await printed('keys', '--reverse')).toEqual(own.toReversed());
  const users = await runCommand(['list-users', '-d', await storeOf([['auth/user/42', 'mine']])]);
  expect(users).toMatchObject({ code: 0, stderr: 'no users found\n' });
  expect(await printed('count')).toEqual([String(own.length)]);
});
