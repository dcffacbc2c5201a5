/** Proves that a part of the append-only directory of Redis is never taken for the whole. */
import { copyFileSync, existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

type Files = Readonly<Record<string, string>>;

const commands = (...lines: string[]): string =>
  ['SELECT 0', ...lines]
    .map((line) => line.split(' '))
    .map((words) => `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`)
    .join('');
const rdb = (keys: string): string =>
  `REDIS0011\xfa\x09redis-ver\x057.2.0\xfa\x05ctime\xc2\0\0\0\0\xfa\x08aof-base\xc0\x01${keys}\xff${'\0'.repeat(8)}`;

const LATER = 'file x.3.incr.aof seq 3 type i\nfile x.4.incr.aof seq 4 type i startoffset 9\n';
const FILES: Files = {
  'x.manifest': `# a comment\nfile x.2.base.aof seq 2 type b\nfile x.1.incr.aof seq 1 type h\n${LATER}`,
  'x.1.incr.aof': commands('SET outdated 1'),
  'x.2.base.aof': `#TS:1700000000\r\n${commands('SET a 1', 'SET b 1', 'SET c 1')}`,
  'x.3.incr.aof': `${commands('APPEND a x', 'DEL b')}#TS:1700000001\r\n`,
  'x.4.incr.aof': commands('INCR c'),
  'temp-x.manifest': LATER,
};
const WHOLE = 'a\t1x\nc\t2\n';

function directoryOf(files: Files): string {
  const directory = join(freshDirectory(), 'append only');
  mkdirSync(directory);
  for (const [name, content] of Object.entries(files))
    writeFileSync(join(directory, name), content, 'latin1');
  return directory;
}

/** The entries, or the error of an import that has created no store. */
async function outcomeOf(path: string, ...options: string[]): Promise<string> {
  const dataDir = join(freshDirectory(), 'store');
  const { code, stderr } = await runCommand(['import', '-d', dataDir, ...options, path]);
  expect(existsSync(dataDir)).toBe(code === 0);
  return code === 0 ? (await runCommand(['list', '-d', dataDir])).stdout : stderr;
}

test.for(['', 'x.manifest', 'x.2.base.aof', 'x.4.incr.aof'])(
  'the path "%s" stands for the whole',
  async (name) => {
    expect(await outcomeOf(join(directoryOf(FILES), name), '--from', 'redis')).toBe(WHOLE);
  },
);

test.runIf(has('symbolic links'))('so does a link to a part, and a part that is a link', async () => {
  const link = join(freshDirectory(), 'latest');
  symlinkSync(join(directoryOf(FILES), 'x.3.incr.aof'), link);
  expect(await outcomeOf(link)).toBe(WHOLE);
  const linked = directoryOf(FILES);
  rmSync(join(linked, 'x.4.incr.aof'));
  symlinkSync(join(directoryOf({ blob: FILES['x.4.incr.aof']! }), 'blob'), join(linked, 'x.4.incr.aof'));
  expect(await outcomeOf(join(linked, 'x.4.incr.aof'))).toBe(WHOLE);
});

test('the file of an earlier version is a part once a manifest lists it', async () => {
  const directory = directoryOf({
    ...FILES,
    x: FILES['x.2.base.aof']!,
    'x.manifest': `file "\\x78" seq 1 type b\n${LATER}`,
  });
  expect(await outcomeOf(join(directory, 'x'))).toBe(WHOLE);
  rmSync(join(directory, 'x.manifest'));
  expect(await outcomeOf(join(directory, 'x'))).toBe('a\t1\nb\t1\nc\t1\n');
});

test('a base in the RDB format is refused, unless it is empty', async () => {
  const withBase = (keys: string): string =>
    join(
      directoryOf({
        ...FILES,
        'x.2.base.rdb': rdb(keys),
        'x.manifest': `file x.2.base.rdb seq 2 type b\n${LATER}`,
      }),
      'x.3.incr.aof',
    );
  expect(await outcomeOf(withBase(''))).toBe('a\tx\nc\t1\n');
  expect(await outcomeOf(withBase('\xfe\0\0\x01a\x011'))).toMatch(
    /its base x\.2\.base\.rdb is an RDB file.*--appenddirname ['"]append only['"] --appendfilename x`/,
  );
});

test.for<readonly [Files, string, RegExp]>([
  [{}, 'x.1.incr.aof', /manifest does not list it/],
  [{ 'x.manifest': '' }, 'x.3.incr.aof', /manifest is not beside it/],
  [
    { 'x.manifest': `file x.9.base.aof seq 9 type b\n${LATER}` },
    '',
    /cannot read the file .*x\.9\.base\.aof/,
  ],
  [{ 'x.manifest': `${LATER}file ../x seq 5 type i\n` }, '', /line 3 of the manifest/],
  [{ 'x.2.base.aof': commands('SET a 1').slice(0, -4) }, '', /x\.2\.base\.aof: byte 23: incomplete/],
  [{ 'y.manifest': LATER }, '', /several Redis servers/],
])('the change %j is refused', async ([changes, name, message]) => {
  expect(await outcomeOf(join(directoryOf({ ...FILES, ...changes }), name))).toMatch(message);
});

test.for(['x.3.incr.aof', 'x.3.incr.aof.gz', 'x.3.incr (1).aof', 'x.2.base.aof.bak'])(
  'the copy %s is refused',
  async (name) => {
    const copy = join(freshDirectory(), name);
    copyFileSync(join(directoryOf(FILES), 'x.3.incr.aof'), copy);
    expect(await outcomeOf(copy)).toMatch(/is only a part of a Redis append-only directory/);
  },
);

test('on standard input, a manifest is refused, and a file that may be a part is reported', async () => {
  const pipe = (name: string) =>
    runCommand(['import', '--dry-run', '-d', join(freshDirectory(), 'store')], { stdin: [FILES[name]!] });
  expect(await pipe('x.manifest')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('the path of its directory'),
  });
  expect(await pipe('x.3.incr.aof')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('only a part of the data'),
  });
});

test('--require-manifest refuses a part that has lost its name, and accepts the directory', async () => {
  const renamed = join(directoryOf({ data: FILES['x.3.incr.aof']! }), 'data');
  expect(await outcomeOf(renamed, '--require-manifest')).toMatch(/without its manifest/);
  expect(await outcomeOf(directoryOf(FILES), '--require-manifest')).toBe(WHOLE);
});

test('another file that is named like a manifest is read as before', async () => {
  expect(await outcomeOf(join(directoryOf({ 'x.manifest': 'key,value\na,1\n' }), 'x.manifest'))).toBe(
    'a\t1\n',
  );
});
