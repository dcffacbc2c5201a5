/** Proves that a snapshot file is there as a whole or as it was before, whatever fails while it is written. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { fileNameOf, matcherOf } from '../src/snapshots/file-pattern.ts';
import { SnapshotFiles } from '../src/snapshots/snapshot-files.ts';
import { freshDirectory } from './fresh-directory.ts';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

test('a write that fails in the middle changes nothing', async () => {
  const directory = freshDirectory();
  const files = new SnapshotFiles(directory);
  await files.write('name', [bytes('be'), bytes('fore')]);
  const failing = function* (): Generator<Uint8Array, void, undefined> {
    yield bytes('half');
    throw new Error('of the store');
  };
  await expect(files.write('name', failing())).rejects.toMatchObject({ code: 'NAMESPACES_SAVE_FAILED' });
  mkdirSync(`${directory}/folder`);
  await expect(files.write('folder', [bytes('x')])).rejects.toMatchObject({ code: 'NAMESPACES_SAVE_FAILED' });
  expect(readdirSync(directory).toSorted()).toEqual(['folder', 'name']);
  expect(readFileSync(`${directory}/name`, 'utf8')).toBe('before');
});

test('what a save has left when its process ended is removed, unless it may still be written', async () => {
  const directory = freshDirectory();
  const files = new SnapshotFiles(directory);
  const left = `name.${crypto.randomUUID()}.unfinished`;
  for (const name of [left, 'other.unfinished']) writeFileSync(`${directory}/${name}`, 'x');
  const { mtimeMs } = statSync(`${directory}/${left}`);
  await files.removeAbandoned(mtimeMs + 60_000);
  expect(readdirSync(directory)).toHaveLength(2);
  await files.removeAbandoned(mtimeMs + 7_200_000);
  expect(readdirSync(directory)).toEqual(['other.unfinished']);
});

test.for(['über', '.a', '-a', '/'])('a pattern may begin with the name %j', async (name) => {
  await expect(
    new SnapshotFiles(freshDirectory()).write(fileNameOf('{ns}_{ts}', name, 0), []),
  ).resolves.toBeUndefined();
});

test('names from patterns are plain, in the order of time, and found again', async () => {
  const files = new SnapshotFiles(freshDirectory());
  const pattern = 'ns_{ns}_{ts}.snapshot';
  expect(fileNameOf(pattern, 'a/b', 0)).toBe('ns_a=2fb_1970-01-01T00-00-00-000Z.snapshot');
  expect(fileNameOf('{ns}', '../ü', 0)).toBe('=2e.=2f=c3=bc');
  const names = [3, 1, 2].map((day) => fileNameOf(pattern, 'app', day * 86_400_000));
  for (const name of [...names, 'ns_app_other.snapshot', 'ns_apple_1970-01-01T00-00-00-000Z.snapshot']) {
    await files.write(name, [bytes('x')]);
  }
  await files.keepNewest(matcherOf(pattern, 'app'), 2);
  const left = readdirSync(files.pathOf('x').slice(0, -2)).toSorted();
  expect(left).toEqual([
    'ns_app_1970-01-03T00-00-00-000Z.snapshot',
    'ns_app_1970-01-04T00-00-00-000Z.snapshot',
    'ns_app_other.snapshot',
    'ns_apple_1970-01-01T00-00-00-000Z.snapshot',
  ]);
});

test('a pattern finds its own files and no others, whatever characters it and the name have', () => {
  for (const character of [
    ...Array.from({ length: 128 }, (_, code) => String.fromCodePoint(code)),
    'ü',
    '😀',
  ]) {
    const [pattern, name] = [`{ns}${character}{ts}`, `a${character}b`];
    const matches = matcherOf(pattern, name);
    expect(matches(fileNameOf(pattern, name, 0)), name).toBe(true);
    expect(matches(fileNameOf(pattern, 'aéb', 0)), name).toBe(false);
    expect(matches(fileNameOf('{ns}é{ts}', name, 0)), name).toBe(false);
  }
});

test('files are pruned even if their names end as those of unfinished ones do', async () => {
  const directory = freshDirectory();
  for (const time of [1, 2])
    writeFileSync(`${directory}/${fileNameOf('{ts}{ns}', 'a.unfinished', time)}`, '');
  await new SnapshotFiles(directory).keepNewest(matcherOf('{ts}{ns}', 'a.unfinished'), 1);
  expect(readdirSync(directory)).toHaveLength(1);
});

test('names that are too long for a file are shortened, and stay apart', () => {
  const files = new SnapshotFiles(freshDirectory());
  const pattern = '{ns}_{ts}.bin';
  for (const start of ['я'.repeat(35), '😀'.repeat(60), 'a'.repeat(171)]) {
    const [own, other] = [`${start}1`, `${start}2`].map((name) => fileNameOf(pattern, name, 0));
    expect(files.pathOf(own!)).toContain('==');
    expect([own!, other!].map(matcherOf(pattern, `${start}1`))).toEqual([true, false]);
  }
  expect(fileNameOf(pattern, 'a'.repeat(171), 0)).toHaveLength(200);
});
