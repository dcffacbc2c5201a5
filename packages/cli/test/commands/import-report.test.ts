/**
 * Proves that `import` passes its options to the parsers, stores what they return, and prints their notes and
 * errors. The formats themselves are tested in `@htkv/transfer`.
 */
import { Buffer } from 'node:buffer';
import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { expect, test } from 'vitest';

import { runCommand, type Completed } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';

const LATIN = Buffer.from('key;value\na;Zoë\n', 'latin1');
const EXPIRED = '{"key":"a","value":"1","expiresAt":1600000000000}';

async function importOf(
  content: Uint8Array | string,
  words: string[],
): Promise<Completed & { readonly listing: string }> {
  const dataDir = await storeOf([]);
  const completed = await runCommand(['import', '-d', dataDir, ...words], { stdin: [content] });
  return { ...completed, listing: (await runCommand(['list', '-d', dataDir])).stdout };
}

test.for<[words: string[], stderr: RegExp, content: Uint8Array | string, listing: string]>([
  [['--charset', 'windows-1252'], /^1 entry imported\nnote: .*\n$/, LATIN, 'a\tZoë\n'],
  [['--from', 'etcd'], /^1 entry imported\nnote: .*\n$/, '{"key":"YQ==","value":"MQ=="}', 'a\t1\n'],
  [['--json-values'], /^1 entry imported\nnote: .*\n$/, '{"key":"a","value":1.50}', 'a\t1.50\n'],
  [
    ['--key', 'id', '--value', 'name', '--allow-loss'],
    /\n1 entry with a duplicate key/,
    'id,name\n1,a\n2,b\n1,c\n',
    '1\tc\n2\tb\n',
  ],
  [
    [],
    /^read as redis; use --from .*\n1 entry imported\n1 line skipped as comments/,
    '# one\nSET a 1\n',
    'a\t1\n',
  ],
  [[], /\n1 row above/, 'Title,\nkey,value\na,1\n', 'a\t1\n'],
  [[], /^0 entries imported\n1 entry had already expired\n$/, EXPIRED, ''],
  [['--dry-run'], /^0 entries to import\n1 entry had already expired/, EXPIRED, ''],
])('an import with %j prints %s', async ([words, stderr, content, listing]) => {
  expect(await importOf(content, words)).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(stderr),
    listing,
  });
});

test.for<[words: string[], stderr: RegExp, content: Uint8Array | string]>([
  [[], /--charset/, LATIN],
  [[], /--json-values/, '{"key":"a","value":1}'],
  [['--key', 'id'], /--key and --value .* not to the redis format/, 'SET a 1\n'],
  [['-f', 'cbor'], /byte 0: cannot decode the CBOR entry/, Uint8Array.of(0x1c)],
  [
    ['--keep-versions'],
    /line 2: version must be/,
    '{"key":"a","value":"1"}\n{"key":"b","value":"2","version":0}\n{"key":"c","value":"3"}\n',
  ],
  [
    [],
    /^read as consul[^]*--from consul or --from json/,
    `${'{"key":"a","flags":0,"value":"MQ=="}\n'.repeat(100)}{"key":"b","value":"text"}`,
  ],
])('an import with %j fails with %s, and stores nothing', async ([words, stderr, content]) => {
  const imported = await importOf(content, words);
  expect(imported).toMatchObject({ code: 1, stdout: '', stderr: expect.stringMatching(stderr), listing: '' });
  expect(imported.stderr).toMatch(/ \(CLI_INPUT\)\n$/);
});

test.for<[content: string, ...words: string[]]>([
  ['SET a 1\nHSET user:1 name Ada\n'],
  ['SET a 1\nLPUSH jobs first\nRENAME jobs later\n'],
  ['{"key":"a","value":"1","ttl":60}'],
  ['{"key":"a","value":"1","version":"v2"}'],
  ['{"key":"a","value":"1","contentType":"text/html"}'],
  [String.raw`{"key":"a\ud83d","value":"1"}`],
  ['key,value,owner\na,1,Ada\n'],
  ['id,name,TTL\na,1,60\n', '--key', 'id', '--value', 'name'],
  ['city,name\nRome,Ada\nRome,Grace\n', '--key', 'city'],
  ['{"key":"YQ==","value":"MQ==","mod_revision":1,"lease":7}'],
  ['{"header":{"revision":1},"kvs":[{"key":"YQ==","value":"MQ=="}],"more":true}'],
  ['[{"key":"a","value":"1","base64":false,"metadata":{"owner":"Ada"}}]'],
])('%j is imported only with --allow-loss', async ([content, ...words]) => {
  for (const more of [[], ['--dry-run']]) {
    expect(await importOf(content, [...words, ...more])).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/--allow-loss \(CLI_INPUT\)\n$/),
      listing: '',
    });
  }
  const { code, listing } = await importOf(content, [...words, '--allow-loss']);
  expect([code, listing]).toEqual([0, expect.stringMatching(/^.+\n$/)]);
});

test.for<[content: string, ...words: string[]]>([
  ['SET a 1\nHSET user:1 name Ada\nDEL user:1\n'],
  ['key,value,comment\na,1,\n'],
  ['{"key":"a","value":"1","ttl":null}'],
  ['id,name,city\na,1,Rome\n', '--key', 'id', '--value', 'name'],
  ['{"key":"YQ==","value":"MQ==","mod_revision":1,"lease":0}'],
])('%j loses nothing that was asked for', async ([content, ...words]) => {
  expect(await importOf(content, words)).toMatchObject({ code: 0, listing: 'a\t1\n' });
});

test.runIf(has('unix tools'))('a named pipe is read only once', async () => {
  const [dataDir, pipe] = [await storeOf([]), join(freshDirectory(), 'pipe')];
  execFileSync('mkfifo', [pipe]);
  const words = ['import', '-d', dataDir, '--existing', 'fail', pipe];
  await Promise.all([runCommand(words), writeFile(pipe, 'key,value\na,1\n')]);
  expect((await runCommand(['list', '-d', dataDir])).stdout).toBe('a\t1\n');
});

test('an unknown charset is a usage error', async () => {
  expect(await importOf(LATIN, ['--charset', 'klingon'])).toMatchObject({ code: 2 });
});

test('keys that are reserved for users are reported', async () => {
  const { stderr } = await importOf('{"key":"auth/user/usr-42","value":"Anna"}\n', []);
  expect(stderr).toMatch(/^1 entry with a key that is reserved for users and API keys/m);
});

test('an entry that a guess would expire is not imported, and removes nothing', async () => {
  const dataDir = await storeOf([['a', 'mine']]);
  const stdin = ['[{"key":"a","value":"1","expiration":1600000000},{"key":"b","value":"2"}]'];
  for (const words of [['--dry-run'], []]) {
    const { stdout, stderr } = await runCommand(['import', '-d', dataDir, '--json', ...words], { stdin });
    expect(JSON.parse(stdout)).toMatchObject({ entries: 1 });
    expect(stderr).toMatch(/^read as cloudflare.*\n1 entry skipped because .* has passed\n$/);
  }
  expect((await runCommand(['list', '-d', dataDir])).stdout).toBe('a\tmine\nb\t2\n');
});
