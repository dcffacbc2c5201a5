/** Proves that a read-only handle changes no file. */
import { hash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { open } from '../src/index.ts';

function filesOf(directory: string): unknown[] {
  const paths = ['.', ...readdirSync(directory)].map((name) => join(directory, name));
  return paths.map((path) => [
    path,
    statSync(path).mtimeMs,
    statSync(path).isFile() && hash('md5', readFileSync(path)),
  ]);
}

test('no file changes, even for an index that the store lacks', async () => {
  const dataDir = freshDirectory();
  {
    await using db = await open(dataDir);
    await (await db.collection<string>('users')).put('Ada');
  }
  const before = filesOf(dataDir);
  {
    await using db = await open(dataDir, { readOnly: true });
    expect(await (await db.collection('users')).values().toArray()).toEqual(['Ada']);
    expect(await (await db.collection('absent')).count()).toBe(0);
    const indexed = db.collection('users', { indexes: { name: (user: string) => user } });
    await expect(indexed).rejects.toMatchObject({ code: 'STORAGE_READ_ONLY' });
    expect(await db.queue('mails').counts()).toMatchObject({ waiting: 0 });
  }
  expect(filesOf(dataDir)).toEqual(before);
});

test('a missing store is not created, and wrong options are refused', async () => {
  const parent = freshDirectory();
  const dataDir = join(parent, 'data');
  await expect(open(dataDir, { readOnly: true })).rejects.toMatchObject({ code: 'STORAGE_NOT_FOUND' });
  await expect(open(dataDir, { readOnly: 'true' as never })).rejects.toThrow('must be a boolean');
  await expect(open(dataDir, { readOnly: true, backup: join(parent, 'backup') })).rejects.toThrow(RangeError);
  expect(readdirSync(parent)).toEqual([]);
});

test('a store in memory stays empty', async () => {
  await using db = await open(':memory:', { readOnly: true });
  await expect(db.put('a', 1)).rejects.toMatchObject({ code: 'STORAGE_READ_ONLY' });
  expect([await db.count(), (await db.stats()).isWritable]).toEqual([0, false]);
});
