/** Proves that a read-only handle changes no file, and sees the later writes of any writer. */
import { hash } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

import { open, type Database } from '../src/index.ts';

const CONFIG = { memoryBudget: 2 ** 22, ballastBytes: 0 } as const;
const READ_ONLY = { ...CONFIG, readOnly: true } as const;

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

async function opened(...given: Parameters<typeof open>): Promise<Database> {
  const db = await open(...given);
  onTestFinished(() => db.close());
  return db;
}

async function newStore(): Promise<string> {
  const dataDir = freshDirectory();
  await using db = await open(dataDir, CONFIG);
  await db.put('role', 'admin');
  return dataDir;
}

/** An owner that the reader cannot reach, like one of another user, or a program with a plain engine. */
async function hiddenOwner(dataDir: string): Promise<Database> {
  const db = await opened(dataDir, CONFIG);
  rmSync(join(dataDir, '.htkv-shared'), { recursive: true });
  return db;
}

function countOpenings(): () => number {
  const opening = vi.spyOn(SingleNodeEngine, 'open');
  onTestFinished(() => opening.mockRestore());
  return () => opening.mock.calls.length;
}

type Write = (step: (db: Database) => Promise<unknown>) => Promise<unknown>;

/** Each is called before the reader opens. */
const WRITERS: Record<string, (dataDir: string) => Promise<Write>> = {
  'an owner': async (dataDir) => {
    const db = await opened(dataDir, { ...CONFIG, durability: 'memory' });
    return (step) => step(db);
  },
  'an owner that starts later': async (dataDir) => {
    let db: Database | undefined;
    return async (step) => step((db ??= await opened(dataDir, { ...CONFIG, durability: 'memory' })));
  },
  'owners that come and go': async (dataDir) => async (step) => {
    await using db = await open(dataDir, CONFIG);
    await step(db);
  },
  'an owner that cannot be reached': async (dataDir) => {
    const db = await hiddenOwner(dataDir);
    return (step) => step(db);
  },
};

test.for(Object.keys(WRITERS))('reads and watches follow %s', async (name) => {
  const dataDir = await newStore();
  const write = await WRITERS[name]!(dataDir);
  const declare = (db: Database) => db.collection('users', { indexes: { name: (user: string) => user } });
  await (name === 'an owner that starts later'
    ? WRITERS['owners that come and go']!(dataDir).then((other) => other(declare))
    : write(declare));
  const reader = await opened(dataDir, READ_ONLY);
  const users = await declare(reader);
  const reads = [
    () => reader.get('role'),
    async () => (await reader.entries().toArray())[0]![1],
    () => reader.transaction((tx) => tx.get('role')),
    async () => (await users.by.name.values().toArray())[0],
  ];
  for (const [round, read] of reads.entries()) {
    const role = `role ${round}`;
    await write((db) =>
      db.transaction(async (tx) => {
        await tx.put('role', role);
        await (await declare(db)).in(tx).put(role, { key: 'a' });
      }),
    );
    expect(await read()).toBe(role);
  }
  const watch = reader.watch();
  await reader.count();
  const next = watch.next();
  await write((db) => db.put('role', 'none', { durability: 'disk' }));
  expect((await next).value).toMatchObject({ key: 'role', value: 'none' });
  await expect((reader.store as SingleNodeEngine).runCompactionNow()).rejects.toMatchObject({
    code: 'STORAGE_READ_ONLY',
  });
});

test('it does not take over from an owner', async () => {
  const dataDir = await newStore();
  const owner = await open(dataDir, CONFIG);
  const reader = await opened(dataDir, READ_ONLY);
  await owner.put('role', 'none', { durability: 'memory' });
  await owner.close();
  const before = filesOf(dataDir);
  expect(await reader.get('role')).toBe('none');
  expect(filesOf(dataDir)).toEqual(before);
});

test('it joins an owner that had the lock, but was not listening yet', async () => {
  const dataDir = await newStore();
  const owner = await opened(dataDir, CONFIG);
  const folder = join(dataDir, '.htkv-shared');
  const entrance = join(folder, readdirSync(folder).includes('socket') ? 'socket' : 'endpoint');
  renameSync(entrance, join(folder, 'hidden'));
  const reader = await opened(dataDir, READ_ONLY);
  renameSync(join(folder, 'hidden'), entrance);
  const openings = countOpenings();
  await owner.put('role', 'none', { durability: 'memory' });
  expect([await reader.get('role'), openings()]).toEqual(['none', 0]);
});

test('a write that only overwrites the filler of the log is seen', async () => {
  const dataDir = await newStore();
  const writer = await SingleNodeEngine.open({ ...CONFIG, dataDir, inlineSync: true });
  onTestFinished(() => writer.close());
  // The log has filler from this size on.
  await writer.put('large', new Uint8Array(20_000));
  const reader = await opened(dataDir, READ_ONLY);
  for (const role of ['a', 'b', 'c', 'd']) {
    await writer.put('raw', role);
    expect(await reader.store.get('raw')).toEqual(new TextEncoder().encode(role));
  }
});

test('unchanged files are opened once, and a transaction or a loop keeps its state', async () => {
  const dataDir = await newStore();
  const writer = await hiddenOwner(dataDir);
  await writer.putMany(Array.from({ length: 2500 }, (_, key) => [key, 0] as const));
  const openings = countOpenings();
  const reader = await opened(dataDir, READ_ONLY);
  for (const key of [0, 1, 2]) expect(await reader.get(key)).toBe(0);
  const pair = await reader.transaction(async (tx) => {
    const first = await tx.get(0);
    await tx.outside(() => writer.putMany([0, 1].map((key) => [key, 1] as const)));
    return [first, await tx.get(1)];
  });
  expect([pair, openings()]).toEqual([[0, 0], 1]);
  let count = 0;
  for await (const _ of reader.entries()) if ((count += 1) % 500 === 0) await writer.put(0, count);
  expect([count, openings()]).toEqual([2501, 2]);
});

test('a transaction that loses its state runs again, and may throw', async () => {
  const dataDir = await newStore();
  const writer = await hiddenOwner(dataDir);
  await writer.putMany([0, 1, 2].map((key) => [key, 0] as const));
  const reader = await opened(dataDir, READ_ONLY);
  let attempts = 0;
  const failure = reader.transaction(async (tx) => {
    const seen = [await tx.get(0), await tx.get(1)];
    attempts += 1;
    // The first write concerns the attempt, and the second does not.
    await tx.outside(() =>
      writer.putMany((attempts === 1 ? [0, 1, 2] : [3]).map((key) => [key, 1] as const)),
    );
    await tx.outside(() => reader.get(3));
    throw new Error([...seen, await tx.get(2)].join());
  });
  await expect(failure).rejects.toThrow('1,1,1');
  expect(attempts).toBe(2);
});

test('a file that compaction has removed fails no read', async () => {
  const dataDir = await newStore();
  const writer = await hiddenOwner(dataDir);
  await writer.put('large', new Uint8Array(2 ** 21));
  const reader = await opened(dataDir, READ_ONLY);
  const length = await reader.transaction(async (tx) => {
    await tx.get('role');
    await tx.outside(() => writer.put('large', new Uint8Array(1)));
    await (writer.store as SingleNodeEngine).runCompactionNow({ whole: true });
    return (await tx.get<Uint8Array>('large'))!.length;
  });
  expect(length).toBe(1);
});

test('invalid options are refused beside an owner too', async () => {
  const dataDir = freshDirectory();
  await opened(dataDir, CONFIG);
  await expect(open(dataDir, { readOnly: true, memoryBudget: -1 })).rejects.toThrow(RangeError);
});
