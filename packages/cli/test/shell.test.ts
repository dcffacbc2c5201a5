/**
 * Proves how lines are split into words, what is offered to complete them, and that a shell in a pipe runs
 * line by line and ends at the first that fails. The conversation with a person is shown with the real
 * binary.
 */
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { pretendPlatform } from '@htkv/development/platform';
import { expect, test } from 'vitest';

import { completeLine } from '../src/shell/complete-line.ts';
import { escapeWord, quoteWord, splitWords } from '../src/shell/split-words.ts';
import { forceColours, runCommand } from './captured-io.ts';
import { storeOf } from './store-of.ts';

test.for<[line: string, words: string[]]>([
  ['', []],
  ['  get   key ', ['get', 'key']],
  [`put 'two words' "and \\"these\\""`, ['put', 'two words', 'and "these"']],
  [`a'b'"c"d ''`, ['abcd', '']],
  ['with\\ blank back\\\\slash', ['with blank', 'back\\slash']],
  [`"keeps \\n and $x"`, ['keeps \\n and $x']],
  ['get a#b # the rest', ['get', 'a#b']],
  [String.raw`get $'tab\t and \u001b[31m \'red\''`, ['get', "tab\t and \u001b[31m 'red'"]],
])('%j is split into %j', ([line, words]) => {
  pretendPlatform('linux');
  expect(splitWords(line)).toEqual(words);
});

test.for<[line: string, words: string[]]>([
  [String.raw`restore .\all.backup .\kv\ --yes`, ['restore', '.\\all.backup', '.\\kv\\', '--yes']],
  [String.raw`\\host\$share "\\host\my files\#1"`, ['\\\\host\\$share', '\\\\host\\my files\\#1']],
  [String.raw`"{\"a\":1}" [\"b\"] $'\t'`, ['{"a":1}', '["b"]', '\t']],
])('on Windows, %j is split into %j', ([line, words]) => {
  pretendPlatform('win32');
  expect(splitWords(line)).toEqual(words);
});

test.for([`'open`, `"open`, `a "b' c`])('%s is refused', (line) => {
  expect(() => splitWords(line)).toThrow('missing closing quote');
});

test.for(['linux', 'win32'] as const)('on %s, a quoted word is one word again', (platform) => {
  pretendPlatform(platform);
  const words = [
    'plain',
    'two words',
    `it's`,
    '#',
    'a\\b',
    '\\"',
    `\\'`,
    'zürich|1',
    '$x',
    '\u001b]0;x\u0007',
  ];
  expect(splitWords([...words, ''].map(quoteWord).join(' '))).toEqual([...words, '']);
  expect(splitWords(words.map(escapeWord).join(' '))).toEqual(words);
});

const TREE = {
  name: 'htkvctl',
  description: '',
  options: [],
  commands: [
    {
      name: 'get',
      description: '',
      options: [{ long: '--hex', short: undefined, description: '', takesValue: false }],
      commands: [],
    },
    {
      name: 'user',
      description: '',
      options: [],
      commands: [{ name: 'add', description: '', options: [], commands: [] }],
    },
  ],
};

test.for<[line: string, offered: string[], word: string]>([
  ['', ['get', 'user'], ''],
  ['g', ['get'], 'g'],
  ['user ', ['add'], ''],
  ['get --h', ['--hex'], '--h'],
  ['get us', ["'us er'", 'user:1'], 'us'],
  ['get --hex us', ["'us er'", 'user:1'], 'us'],
  ['get user:1 us', [], 'us'],
  ['xyz', [], 'xyz'],
])('%j may be completed by %j', async ([line, offered, word]) => {
  const found = await completeLine(line, TREE, (prefix) =>
    Promise.resolve([`${prefix} er`, `${prefix}er:1`]),
  );
  expect(found).toEqual([offered, word]);
});

test('a word that was begun with a quote, or completed in part, is completed further', async () => {
  pretendPlatform('linux');
  const complete = (line: string, ...keys: string[]): ReturnType<typeof completeLine> =>
    completeLine(line, TREE, (prefix) => Promise.resolve(keys.filter((key) => key.startsWith(prefix))));
  expect(await complete('get z', 'zürich/1', 'zürich/2')).toEqual([['zürich/1', 'zürich/2'], 'z']);
  expect(await complete("get 'zürich/1", 'zürich/1')).toEqual([['zürich/1'], "'zürich/1"]);
  // What they have in common is put into the line, so it must be whole without a further quote.
  expect(await complete('get t', 'two words', 'two works')).toEqual([['two\\ words', 'two\\ works'], 't']);
  expect(await complete('get two\\ wor', 'two words')).toEqual([["'two words'"], 'two\\ wor']);
});

test('a key with control characters is offered as text that commands no terminal', async () => {
  const [offered] = await completeLine('get p', TREE, () => Promise.resolve(['p\u001b]0;owned\u0007x']));
  expect(offered).toEqual([String.raw`$'p\u001b]0;owned\u0007x'`]);
  expect(splitWords(offered[0]!)).toEqual(['p\u001b]0;owned\u0007x']);
});

test('values in a pipe are on lines of their own, empty ones too', async () => {
  const dataDir = join(freshDirectory(), 'store');
  const lines = `put a 1\nput b ''\nput c 3\nget a\nget b\nget c\nhas a\nget a`;
  expect(await runCommand(['shell', dataDir], { stdin: [lines] })).toMatchObject({
    code: 0,
    stdout: '1\n\n3\n1',
  });
});

test('lines in a pipe are run one by one on one store', async () => {
  const dataDir = join(freshDirectory(), 'store');
  const lines = 'put a 1\n# a comment\n\nput "b c" 2\nli';
  const completed = await runCommand(['shell', dataDir], { stdin: [lines, 'st\nget a'] });
  expect(completed).toMatchObject({ code: 0, stdout: 'a\t1\nb c\t2\n1', stderr: '' });
});

test('the first line that fails ends them, with its exit code', async () => {
  const dataDir = await storeOf([['a', '1']]);
  const shell = (stdin: string): ReturnType<typeof runCommand> =>
    runCommand(['shell', '-d', dataDir], { stdin: [stdin] });
  expect(await shell('get a\nget b\nput a 2\n')).toMatchObject({
    code: 3,
    stdout: '1',
    stderr: 'error: there is no such key (CLI_KEY_NOT_FOUND)\n',
  });
  expect(await shell('get a\nexit\nget b\n')).toMatchObject({ code: 0, stdout: '1' });
  expect(await shell("get 'a\n")).toMatchObject({ code: 2, stdout: '' });
  expect(await shell('shell\n')).toMatchObject({ code: 2, stdout: '' });
});

test('the switches of the shell are those of its lines', async () => {
  const dataDir = await storeOf([['a', '1']]);
  const shell = (...switches: string[]): ReturnType<typeof runCommand> =>
    runCommand(['shell', '-d', dataDir, ...switches], {
      stdin: ['scan --limit 1\nsegments --table\n'],
    });
  forceColours();
  await runCommand(['put', '-d', dataDir, 'b', '2']);
  expect(await shell()).toMatchObject({ code: 0, stderr: 'more: --cursor kYQ\n' });
  expect((await shell()).stdout).toContain('\u001b[');
  const plain = await shell('--quiet', '--no-color');
  expect(plain).toMatchObject({ code: 0, stderr: '' });
  expect(plain.stdout).not.toContain('\u001b[');
});

test('the lines of a shell have the colours of its terminal', async () => {
  const dataDir = await storeOf([['a', '1']]);
  const shown = async (env: Record<string, string>): Promise<string> =>
    (await runCommand(['shell', '-d', dataDir], { stdin: ['segments\n'], isTerminal: true, env })).stdout;
  expect(await shown({})).toContain('\u001b[');
  expect(await shown({ NO_COLOR: '1' })).not.toContain('\u001b[');
});
