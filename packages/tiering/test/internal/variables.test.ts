/** Proves that every option of a tier has a variable, that the page lists them, and that only what is given is set. */
import { readFileSync } from 'node:fs';

import { S3_OPTION_NAMES } from '@htkv/object-store/internal';
import { bucketFrom, flagName, TIER_VARIABLES } from '@htkv/tiering/internal';
import { expect, test } from 'vitest';

import { checkSettings } from '../../src/settings/options.ts';

const KEYS = { S3_BUCKET: 'cold', AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };

function optionsOf(env: Record<string, string>, flags: Record<string, string> = {}): unknown {
  return bucketFrom({ env, flag: (variable) => flags[flagName(variable)], wrong: (name) => new Error(name) });
}

test('every option has a row in the page, with its variable and flag', () => {
  const page = readFileSync(new URL('../../../../docs/reference/configuration.md', import.meta.url), 'utf8');
  const ofEachProgram = ['migrationAgeMs', 'diskBytesMax'];
  expect(new Set([...TIER_VARIABLES.map(({ option }) => option), ...ofEachProgram])).toEqual(
    new Set([...S3_OPTION_NAMES, 'namespaces', ...Object.keys(checkSettings({}))]),
  );
  for (const variable of TIER_VARIABLES) {
    const flag = variable.concerns === 'server' ? ', server only |' : ` | \`${flagName(variable)}\``;
    expect(page).toContain(`| \`${variable.name}\`${flag} | \`${variable.option}\` |`);
  }
});

test('a tier needs a bucket and credentials, and gets nothing that is not given', () => {
  expect(optionsOf({ S3_BUCKET: 'cold', TIER_KEEP_GARBAGE: 'wrong' })).toBeUndefined();
  expect(optionsOf({ ...KEYS, S3_BUCKET: '' })).toBeUndefined();
  expect(optionsOf({ S3_BUCKET: 'cold', S3_CREDENTIALS: 'default-chain', TIER_KEEP: '' })).toStrictEqual({
    bucket: 'cold',
    region: 'us-east-1',
    credentials: 'default-chain',
  });
});

test('texts become options, and flags come first', () => {
  const env = {
    TIER_KEEP: 'a/, b/',
    TIER_KEEP_GARBAGE: 'never',
    TIER_INTERVAL: '0',
    TIER_OBJECT_SIZE: '8MiB',
    S3_PREFIX: 'p/',
  };
  const flags = { '--prefix': '', '--conditional-writes': 'false', '--erase-within': '2d' };
  expect(optionsOf({ ...KEYS, ...env }, flags)).toMatchObject({
    credentials: { accessKeyId: 'id', secretAccessKey: 'secret' },
    keep: ['auth/', 'a/', 'b/'],
    keepGarbageMs: Number.POSITIVE_INFINITY,
    eraseWithinMs: 172_800_000,
    intervalMs: 0,
    objectBytes: 8_388_608,
    prefix: '',
    conditionalWrites: false,
  });
});

test.for([
  ['TIER_KEEP_GARBAGE', '35'],
  ['TIER_KEEP', 'a/,'],
  ['TIER_READ_TIMEOUT', '0'],
  ['TIER_OBJECT_SIZE', '8MB'],
  ['TIER_RETURN_AT_READ', '3'],
  ['S3_CREDENTIALS', 'role'],
  ['S3_CONDITIONAL_WRITES', 'no'],
] as const)('%s=%s is refused by name', ([name, text]) => {
  expect(() => optionsOf({ ...KEYS, [name]: text })).toThrow(name);
});
