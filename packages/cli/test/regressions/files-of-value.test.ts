/**
 * Proves that no command overwrites valuable data: none writes into the directory of a store, which would not
 * open again, or over a file that an export has not begun, and no import resumes from another import's state.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { expect, test } from 'vitest';

import { RAW_KEYS, runCommand } from '../captured-io.ts';
import { contents } from '../damaged-store.ts';
import { storeOf } from '../store-of.ts';

const TAKEN = {
  code: 1,
  stdout: '',
  stderr: expect.stringMatching(
    /^error: .* (?:already exists|is inside the store .*); .* \(CLI_TARGET_TAKEN\)\n$/,
  ) as unknown,
};

test('no command puts a file of its own into a store', async () => {
  const dataDir = await storeOf([['a', '1']]);
  const backup = join(freshDirectory(), 'kv.backup');
  await runCommand(['backup', '-d', dataDir, backup]);
  const link = has('symbolic links') ? join(freshDirectory(), 'link') : dataDir;
  if (link !== dataDir) symlinkSync(dataDir, link, 'junction');
  const before = contents(dataDir);
  for (const words of [
    ['backup', '-d', dataDir, join(dataDir, 'kv.bak')],
    ['backup', '-d', dataDir, join(link, 'kv.bak')],
    ['backup', '-d', await storeOf([]), join(dataDir, 'of-another-store.bak')],
    ['export', '-d', dataDir, '-o', join(dataDir, 'x.jsonl')],
    ['export', '-d', dataDir, '--resume', '-o', join(dataDir, 'x.jsonl')],
    ['import', '-d', dataDir, '--resume', join(dataDir, 'state'), backup],
    ['salvage', dataDir, join(dataDir, 'saved')],
    ['restore', backup, join(dataDir, 'restored')],
    ['shell', dataDir, '--history', join(dataDir, 'history')],
  ]) {
    expect(await runCommand(words), words.join(' ')).toMatchObject(TAKEN);
    expect(contents(dataDir)).toEqual(before);
  }
  expect(await runCommand(['get', '-d', dataDir, 'a'])).toMatchObject({ code: 0, stdout: '1' });
});

test.for<[what: string, name: string, content: string]>([
  ['a line of JSON without a line end', 'mine.json', '{"team":["anna","bob"]}'],
  ['one entry behind the other', 'mine.json', '{"key":"a","value":"1"}{"key":"b","value":"2"}'],
  ['an entry that a person has written', 'mine.jsonl', '{"key":"a","value":"1"}\n'],
  ['a setting', '.env', 'PASSWORD=secret'],
  ['a short text', 'note.cbor', 'hi'],
  ['an array', 'mine.json', '[{"key":"a","value":"1"}]\n'],
])('an export does not resume after %s', async ([, name, content]) => {
  const file = join(freshDirectory(), name);
  writeFileSync(file, content);
  const words = ['export', '-d', await storeOf([['a', '1']]), '--resume', '-o', file];
  expect(await runCommand(words)).toMatchObject(TAKEN);
  expect(readFileSync(file, 'utf8')).toBe(content);
});

test('an export resumes only with the same store and the same keys', async () => {
  const dataDir = await storeOf([
    ['a:1', '1'],
    ['b:1', '1'],
  ]);
  for (const name of ['x.jsonl', 'x.cbor']) {
    const file = join(freshDirectory(), name);
    await runCommand(['export', '-d', dataDir, '--prefix', 'a:', '-o', file]);
    const before = readFileSync(file);
    const resume = (...words: string[]): ReturnType<typeof runCommand> =>
      runCommand(['export', '--resume', '-o', file, ...words]);
    expect(await resume('-d', dataDir, '--prefix', 'b:')).toMatchObject(TAKEN);
    expect(await resume('-d', await storeOf([['a:2', '1']]), '--prefix', 'a:')).toMatchObject(TAKEN);
    expect(readFileSync(file)).toEqual(before);
    expect(await resume('-d', dataDir)).toMatchObject({ code: 0, stderr: `2 entries in ${file}, on disk\n` });
  }
});

test('an import resumes only with the same file and the same store', async () => {
  const directory = freshDirectory();
  const at = (name: string): string => join(directory, name);
  for (const name of ['a', 'b']) {
    const lines = Array.from({ length: 3000 }, (_, index) => `{"key":"${name}${index}","value":"1"}\n`);
    writeFileSync(at(name), `${lines.join('')}oops\n`);
  }
  writeFileSync(at('short'), '{"key":"a0","value":"1"}\n');
  const load = (store: string, file: string): ReturnType<typeof runCommand> =>
    runCommand(['import', '-d', at(store), '--resume', at('state'), at(file)]);
  expect(await load('store', 'a')).toMatchObject({ code: 1 });
  const state = readFileSync(at('state'), 'utf8');
  await runCommand(['put', '-d', at('other'), 'x', '1']);
  for (const [store, file, says] of [
    [
      'store',
      'b',
      /state belongs to an import of a different file; pass a new file name to --resume \(CLI_USAGE\)/,
    ],
    [
      'store',
      'short',
      /state belongs to an import of a different file; pass a new file name to --resume \(CLI_USAGE\)/,
    ],
    [
      'other',
      'a',
      /state belongs to an import into a different store; pass a new file name to --resume \(CLI_USAGE\)/,
    ],
    ['missing', 'a', /there is no store in /],
  ] as const) {
    const { code, stderr } = await load(store, file);
    expect(code, file).toBeGreaterThan(0);
    expect(stderr).toMatch(says);
    expect(readFileSync(at('state'), 'utf8')).toBe(state);
  }
  expect(existsSync(at('missing'))).toBe(false);
  expect((await runCommand(['count', '-d', at('store'), '--prefix', 'b'])).stdout).toBe('0\n');
  writeFileSync(at('a'), readFileSync(at('a'), 'utf8').replace('oops\n', ''));
  expect(await load('store', 'a')).toMatchObject({ code: 0, stderr: `952 entries imported\n${RAW_KEYS}` });
});

test('a backup leaves a file beside it that is not its own', async () => {
  const directory = freshDirectory();
  const file = join(directory, 'kv.bak');
  writeFileSync(`${file}.partial`, 'mine');
  expect(await runCommand(['backup', '-d', await storeOf([]), file])).toMatchObject(TAKEN);
  expect(readFileSync(`${file}.partial`, 'utf8')).toBe('mine');
  writeFileSync(`${file}.partial`, 'htkv-back');
  expect(await runCommand(['backup', '-d', await storeOf([]), file])).toMatchObject({ code: 0 });
  expect(readdirSync(directory)).toEqual(['kv.bak']);
});

test('a tilde is the home directory, and a dash standard output', async () => {
  const home = freshDirectory();
  const config = join(home, 'config.json');
  writeFileSync(config, '\uFEFF{"dataDir":"~/kv"}\r\n');
  const env = { HOME: home, HTKV_CONFIG: config };
  expect(await runCommand(['put', 'a', '1'], { env })).toMatchObject({ code: 0 });
  expect(existsSync(join(home, 'kv'))).toBe(true);
  expect(await runCommand(['get', '--data-dir=~/kv', 'a'], { env })).toMatchObject({ stdout: '1' });
  mkdirSync(join(home, 'out'));
  expect(await runCommand(['export', '--output=~/out/x.jsonl'], { env })).toMatchObject({ code: 0 });
  const { stdout } = await runCommand(['export', '--output', '-'], { env });
  expect(stdout).toBe(readFileSync(join(home, 'out', 'x.jsonl'), 'utf8'));
  const { bytes, stderr } = await runCommand(['backup', '-'], { env });
  expect(stderr).toBe('1 entry on standard output, not verified; restore verifies the backup\n');
  expect(await runCommand(['restore', '-', '~/restored'], { env, stdin: [bytes] })).toMatchObject({
    code: 0,
  });
  expect(await runCommand(['get', '-d', join(home, 'restored'), 'a'])).toMatchObject({ stdout: '1' });
  expect(readdirSync(home)).toEqual(['config.json', 'kv', 'out', 'restored']);
});
