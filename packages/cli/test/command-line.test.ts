/**
 * Proves how the command line is read: version and help on standard output, each wrong word one line on standard
 * error with exit code 2, and where the directory may be named.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { describe, expect, test } from 'vitest';

import { runCommand } from './captured-io.ts';
import { storeOf } from './store-of.ts';

/** Commands that work on the store of a directory that is named by an option. */
const STORE_COMMANDS = [
  'put',
  'get',
  'delete',
  'has',
  'list',
  'scan',
  'keys',
  'count',
  'import',
  'export',
  'bench',
  'stats',
  'segments',
  'space',
  'compact',
  'checkpoint',
  'check',
  'backup',
  'unlock',
  'reset-clock',
  'list-users',
  'shell',
];
const OTHER_COMMANDS = ['inspect', 'salvage', 'restore', 'user', 'apikey', 'completion'];
const COMMANDS = [...STORE_COMMANDS, ...OTHER_COMMANDS];
/** As the program lists them. */
const NAMES =
  'put, get, delete, has, list, scan, keys, count, watch, console, collection, queue, import, export, copy, backup, backups, restore, ' +
  'stats, segments, space, inspect, bench, compact, checkpoint, upgrade, tier, cluster, check, salvage, unlock, unseal, reset-clock, ' +
  'user, list-users, apikey, rewrap, ' +
  'shell, completion';
const GROUPS = [
  ['inspect', 'manifest, segment, record, checkpoint, index'],
  ['user', 'list, add, import, passwd, delete'],
  ['apikey', 'create, list, update, rotate, revoke'],
] as const;

test('the version is the one that was handed in', async () => {
  for (const flag of ['--version', '-V']) {
    expect(await runCommand([flag])).toMatchObject({ code: 0, stdout: '1.2.3\n', stderr: '' });
  }
});

test('help names every command and every exit code', async () => {
  const { code, stdout, stderr } = await runCommand(['--help']);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  for (const command of COMMANDS) expect(stdout).toMatch(new RegExp(`^ {2}${command} `, 'm'));
  for (const number of [0, 1, 2, 3, 4, 5, 130])
    expect(stdout).toMatch(new RegExp(`^ {2}${number} {2}\\w`, 'm'));
  expect(stdout).toContain('Example:\n  htkvctl put --data-dir ./kv-data greeting hello\n');
  for (const words of [['-h'], ['help']]) expect((await runCommand(words)).stdout).toBe(stdout);
});

test('help groups the commands by task, in one list without blank lines', async () => {
  const { stdout } = await runCommand(['--help']);
  const list = stdout.split('\n\n').find((block) => block.startsWith('Commands:\n'))!;
  expect(list.match(/(?<=^ {2})[a-z-]+/gm)?.join(', ')).toBe(`${NAMES}, help`);
  expect(list).toMatch(/^Repair:\n {2}check /m);
});

test.for(COMMANDS)('help for %s has an example of it, and each option stands there', async (command) => {
  const { code, stdout } = await runCommand([command, '--help']);
  expect(code).toBe(0);
  expect(stdout).toMatch(new RegExp(`^Usage: htkvctl ${command} `));
  expect(stdout).toMatch(new RegExp(`\nExample:\n  htkvctl ${command} `));
  if (STORE_COMMANDS.includes(command)) expect(stdout).toContain('-d, --data-dir <dir>');
  expect((await runCommand(['help', command])).stdout).toBe(stdout);
});

test.for(GROUPS)('%s has commands of its own, each with an example', async ([group, names]) => {
  const blocks = (await runCommand([group, '--help'])).stdout.split('\n\n');
  const list = blocks.find((block) => block.startsWith('Commands:\n'))!;
  expect(list.match(/(?<=^ {2})[a-z-]+/gm)?.join(', ')).toBe(`${names}, help`);
  for (const name of names.split(', ')) {
    const { code, stdout } = await runCommand([group, name, '--help']);
    expect(code).toBe(0);
    expect(stdout).toMatch(new RegExp(`\nExample:\n  htkvctl ${group} ${name} `));
    for (const words of [
      ['help', group, name],
      [group, 'help', name],
    ])
      expect((await runCommand(words)).stdout).toBe(stdout);
  }
  for (const words of [[group], [group, 'help', 'nothing'], ['help', group, 'nothing']]) {
    const { code, stdout, stderr } = await runCommand(words);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toBe(`error: missing or unknown command; choose one of ${names} (CLI_USAGE)\n`);
  }
});

test('headings of the help are bold on a terminal and nowhere else', async () => {
  const bold = await runCommand(['--help'], { isTerminal: true });
  expect(bold.stdout).toContain('\u001b[1mExit codes:\u001b[22m');
  expect((await runCommand(['--help'])).stdout).not.toContain('\u001b');
});

test('the program alone prints its help, and not as data', async () => {
  const { stdout: help } = await runCommand(['--help']);
  expect(await runCommand([])).toMatchObject({ code: 2, stdout: '', stderr: help });
});

test('the words of other stores and shells are understood', async () => {
  const dataDir = join(freshDirectory(), 'store');
  const run = async (...words: string[]): Promise<string> =>
    (await runCommand(['-d', dataDir, ...words])).stdout;
  await run('set', 'a', '1');
  await run('set', 'b', '2');
  expect(await run('cat', 'a')).toBe('1');
  await run('del', 'a');
  expect(await run('ls')).toBe('b\t2\n');
  await run('rm', 'b');
  expect(await run('ls')).toBe('');
  expect((await runCommand(['help', 'set'])).stdout).toBe((await runCommand(['help', 'put'])).stdout);
});

describe('a wrong command line is one line with exit code 2', () => {
  test.for<{ words: string[]; line: RegExp }>([
    { words: ['help', 'nothing'], line: new RegExp(`missing or unknown command; choose one of ${NAMES} `) },
    { words: ['help', 'get', 'record'], line: /get has no subcommands/ },
    { words: ['compress'], line: /unknown command 'compress'/ },
    { words: ['dump'], line: /unknown command 'dump' \(Did you mean export\?\)/ },
    { words: ['users'], line: /unknown command 'users' \(Did you mean user list\?\)/ },
    { words: ['import', 'a', 'b'], line: /too many arguments for 'import'/ },
    { words: ['delete'], line: /missing required argument 'key'; to delete a range, pass --prefix/ },
    { words: ['delete', 'key', '--prefix', 'k'], line: /KEY cannot be used with --prefix or range bounds/ },
    { words: ['lst'], line: /unknown command 'lst' \(Did you mean list\?\)/ },
    { words: ['get'], line: /missing required argument 'key'/ },
    { words: ['put', 'key'], line: /missing required argument 'value'/ },
    { words: ['get', 'one', 'two'], line: /too many arguments/ },
    { words: ['segments', 'one', 'two'], line: /too many arguments/ },
    { words: ['list', '--verbose'], line: /unknown option '--verbose'/ },
    { words: ['list', '--limt', '3'], line: /unknown option '--limt' \(Did you mean --limit\?\)/ },
    { words: ['--verbose', 'list'], line: /unknown option '--verbose'/ },
    { words: ['list', '--prefix'], line: /option '-p, --prefix <prefix>' argument missing/ },
    { words: ['list', '--data-dir'], line: /option '-d, --data-dir <dir>' argument missing/ },
    { words: ['list', '--hex', '--base64'], line: /'--hex' cannot be used with option '--base64'/ },
    { words: ['segments', '--table', '--plain'], line: /'--table' cannot be used with option '--plain'/ },
    { words: ['segments', '--plain', '--json'], line: /'--plain' cannot be used with option '--json'/ },
    { words: ['get', 'key'], line: /a data directory is required; pass --data-dir DIR or set HTKV_DATA_DIR/ },
    { words: ['get', '-d', '', 'key'], line: /the data directory path is empty or invalid/ },
    { words: ['get', '-d', 'a\0b', 'key'], line: /the data directory path is empty or invalid/ },
    {
      words: ['-d', 'one', 'get', '-d', 'two', 'key'],
      line: /two different data directories were given; pass only one/,
    },
  ])('$line', async ({ words, line }) => {
    const { code, stdout, stderr } = await runCommand(words);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(line);
    expect(stderr).toMatch(/^error: [^\n]+ \(CLI_USAGE\)\n$/);
  });

  test('and holds no word that may be a key or a value', async () => {
    for (const words of [
      ['put', 'hunter2', '-hunter2'],
      ['put', 'hunter2', '--=hunter2'],
      ['put', 'hunter2', 'hunter2', 'hunter2'],
      ['put', '--hex', 'hunter2', 'hunter2'],
      ['get', '--base64', 'hunter2!'],
    ]) {
      const { code, stderr } = await runCommand([...words, '-d', 'nowhere']);
      expect(code, words.join(' ')).toBe(2);
      expect(stderr).not.toContain('hunter');
    }
  });
});

describe('the directory', () => {
  test('is named after the command, before it, or in the environment, in this order', async () => {
    const dataDir = await storeOf([['key', 'value']]);
    const missing = join(freshDirectory(), 'missing');
    const got = { code: 0, stdout: 'value' };
    const env = { HTKV_DATA_DIR: dataDir };
    expect(await runCommand(['get', '-d', dataDir, 'key'])).toMatchObject(got);
    expect(await runCommand(['get', 'key', '--data-dir', dataDir])).toMatchObject(got);
    expect(await runCommand(['get', `--data-dir=${dataDir}`, 'key'])).toMatchObject(got);
    expect(await runCommand(['-d', dataDir, 'get', 'key'])).toMatchObject(got);
    expect(await runCommand(['get', 'key'], { env })).toMatchObject(got);
    expect(
      await runCommand(['get', '-d', dataDir, 'key'], { env: { HTKV_DATA_DIR: missing } }),
    ).toMatchObject(got);
    expect(await runCommand(['get', '-d', missing, 'key'], { env })).toMatchObject({ code: 1 });
    expect(await runCommand(['get', 'key'], { env: { HTKV_DATA_DIR: '' } })).toMatchObject({ code: 2 });
  });

  test('is not touched by help', async () => {
    const dataDir = join(freshDirectory(), 'store');
    expect(await runCommand(['put', '-d', dataDir, 'key', 'value', '--help'])).toMatchObject({ code: 0 });
    expect(existsSync(dataDir)).toBe(false);
  });
});

test.for(['--help', '-h', 'help'])('help %s prints the help', async (word) => {
  expect(await runCommand(['help', word])).toEqual(await runCommand(['--help']));
});

test.for(['bench', 'check', 'unlock'])('%s has no --tolerate-damage', async (name) => {
  expect((await runCommand([name, '--tolerate-damage'])).stderr).toContain('unknown option');
});
