/** Proves that snapshot files whose names differ only in case stay apart in a folder that ignores case, as on Windows and macOS. */
import fs, { readdirSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { fileNameOf, matcherOf } from '../src/snapshots/file-pattern.ts';
import { SnapshotFiles } from '../src/snapshots/snapshot-files.ts';

/** The path of the file that such a folder finds. */
function found(path: string): string {
  const name = readdirSync(dirname(path)).find((each) => each.toLowerCase() === basename(path).toLowerCase());
  return join(dirname(path), name ?? basename(path));
}

beforeEach(() => {
  const [{ existsSync }, { open, rename }] = [fs, fs.promises];
  vi.spyOn(fs, 'existsSync').mockImplementation((path) => existsSync(found(String(path))));
  vi.spyOn(fs.promises, 'open').mockImplementation((path, flags) => open(found(String(path)), flags));
  vi.spyOn(fs.promises, 'rename').mockImplementation((source, target) =>
    rename(source, found(String(target))),
  );
  syncBuiltinESMExports();
});

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

const NAMES = ['Acme', 'acme', 'ACME'];

test('each name has its own file, also when all are saved at once', async () => {
  const directory = freshDirectory();
  const files = new SnapshotFiles(directory);
  for (const round of [1, 2]) {
    await Promise.all(NAMES.map((name) => files.write(name, [Buffer.from(name + round)])));
    for (const name of NAMES) expect(await text(new SnapshotFiles(directory).read(name))).toBe(name + round);
  }
  expect(readdirSync(directory)).toHaveLength(3);
});

test('a name without a rival is stored as it is, and no other name loads it', async () => {
  const directory = freshDirectory();
  const files = new SnapshotFiles(directory);
  await files.write('Acme.bin', []);
  expect(readdirSync(directory)).toEqual(['Acme.bin']);
  await expect(text(files.read('acme.bin'))).rejects.toMatchObject({ code: 'NAMESPACES_SNAPSHOT_NOT_FOUND' });
});

test('each keeps its own newest files', async () => {
  const directory = freshDirectory();
  const files = new SnapshotFiles(directory);
  for (const time of [1, 2, 3]) {
    for (const name of NAMES) {
      await files.write(fileNameOf('{ns}_{ts}', name, time), [Buffer.from(name + time)]);
      await files.keepNewest(matcherOf('{ns}_{ts}', name), 2);
    }
  }
  expect(readdirSync(directory)).toHaveLength(6);
  for (const name of NAMES) expect(await text(files.read(fileNameOf('{ns}_{ts}', name, 2)))).toBe(`${name}2`);
});
