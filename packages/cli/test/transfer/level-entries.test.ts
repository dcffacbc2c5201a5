/** Proves that a directory of LevelDB is imported and stays as it is, byte for byte. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { ClassicLevel } from 'classic-level';
import { expect, test } from 'vitest';

import { RAW_KEYS, runCommand } from '../captured-io.ts';
import { contents } from '../damaged-store.ts';

test('the entries of a LevelDB directory are imported, and nothing in it changes', async () => {
  const parent = freshDirectory();
  const directory = join(parent, 'level');
  const level = new ClassicLevel(directory);
  await level.put('a', '1');
  await level.put('b', 'zwei');
  await level.compactRange('a', 'z');
  await level.put('a', '2');
  await level.close();
  const before = contents(directory);
  const dataDir = join(parent, 'store');
  expect(await runCommand(['import', '-d', dataDir, directory])).toMatchObject({
    code: 0,
    stderr: `read as a LevelDB directory\n2 entries imported\n${RAW_KEYS}`,
  });
  expect((await runCommand(['list', '-d', dataDir])).stdout).toBe('a\t2\nb\tzwei\n');
  expect(contents(directory)).toEqual(before);
  expect(readdirSync(parent)).toEqual(['level', 'store']);
});

test('another directory is refused', async () => {
  const directory = freshDirectory();
  const completed = await runCommand(['import', '-d', join(directory, 'store'), directory]);
  expect(completed).toMatchObject({ code: 2, stdout: '' });
  expect(completed.stderr).toContain('is a directory but not a LevelDB database');
});
