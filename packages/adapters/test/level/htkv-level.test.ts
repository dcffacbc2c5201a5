/**
 * Proves what the suite of `abstract-level` does not test: what the database does to its store, and what it
 * takes from it.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { HtkvLevel } from '@htkv/adapters/level';
import { outlastSlice } from '@htkv/development/real-time';
import { prefixed, SingleNodeEngine } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';

import { freshDirectory, smallEngine } from '../fresh-engine.ts';
import { remoteStore } from './remote-store.ts';

const directory = freshDirectory();
const engine = smallEngine(join(directory, 'shared'));
afterAll(() => engine.close());
beforeEach(() => engine.clearSync());

test('with a path, the data is there again after closing, and the directory is free for an engine', async () => {
  const dataDir = join(directory, 'path');
  const database = new HtkvLevel<string, number>(dataDir, { valueEncoding: 'json' });
  await database.sublevel<string, number>('ages', { valueEncoding: 'json' }).put('Ada', 36);
  await database.close();
  await database.open();
  expect(await database.get('!ages!Ada')).toBe(36);
  await database.close();
  const reader = await SingleNodeEngine.open({ dataDir });
  expect(reader.getString('!ages!Ada')).toBe('36');
  await reader.close();
});

test('a store that was passed stays open, and holds other data as well', async () => {
  const database = new HtkvLevel(prefixed(engine, 'level/'));
  await engine.put('other', 'x');
  await database.put('key', 'value');
  await database.clear();
  await database.put('key', 'value');
  await database.close();
  expect(engine.getString('level/key')).toBe('value');
  expect(engine.size).toBe(2);
});

test('`supports` reports what the store can do', () => {
  const part = prefixed(engine, 'a/');
  const supported = [engine, part, remoteStore(part)].map((store) => {
    const { implicitSnapshots, explicitSnapshots, ...others } = new HtkvLevel(store).supports;
    return [implicitSnapshots, explicitSnapshots, (others as { getSync?: boolean }).getSync];
  });
  expect(supported).toEqual([
    [true, true, true],
    [true, true, true],
    [false, false, false],
  ]);
});

test('a write has the durability of the database, and that of the disk with `sync`', async () => {
  const database = new HtkvLevel(engine, { durability: 'os' });
  const writes = {
    put: (sync?: boolean) => database.put('a', '1', { sync }),
    delete: (sync?: boolean) => database.del('a', { sync }),
    submitBatch: (sync?: boolean) => database.batch([{ type: 'put', key: 'b', value: '2' }], { sync }),
  };
  const clear = async (sync?: boolean): Promise<void> => {
    engine.putSync('c', '3');
    await database.clear({ sync });
  };
  for (const [name, write] of [...Object.entries(writes), ['submitBatch', clear] as const]) {
    const call = vi.spyOn(engine, name as keyof typeof writes);
    const mode = write === clear ? { atomic: 'perItem' } : {};
    await write();
    expect(call.mock.calls[0]!.at(-1)).toEqual({ durability: 'os', ...mode });
    call.mockClear();
    await write(true);
    expect(call.mock.calls[0]!.at(-1)).toEqual({ durability: 'disk', ...mode });
    call.mockRestore();
  }
});

test('other code runs during a long iteration', async () => {
  const database = new HtkvLevel(engine);
  await engine.putMany(Array.from({ length: 5000 }, (_, index) => [`key-${index}`, 'value']));
  let turns = 0;
  setImmediate(() => (turns += 1));
  const entries = await database.iterator().all();
  expect(entries).toHaveLength(5000);
  expect(turns).toBeGreaterThan(0);
});

test('other code runs during one long read, and during a short loop with a slow body', async () => {
  const database = new HtkvLevel(engine);
  await engine.putMany(Array.from({ length: 5000 }, (_, index) => [`key-${index}`, 'value']));
  let turns = 0;
  const iterator = database.iterator();
  await iterator.next();
  await iterator.nextv(1000);
  setImmediate(() => (turns += 1));
  expect([(await iterator.nextv(5000)).length, turns]).toEqual([4984, 1]);
  await iterator.close();
  for await (const _ of database.keys({ limit: 5 })) {
    setImmediate(() => (turns += 1));
    outlastSlice();
  }
  expect(turns).toBeGreaterThan(1);
});

test('clearing a snapshot keeps what was written after it', async () => {
  const database = new HtkvLevel(engine);
  await engine.putMany(Array.from({ length: 1500 }, (_, index) => [`key-${index}`, 'value']));
  const snapshot = database.snapshot();
  await database.put('later', 'value');
  await database.clear({ snapshot });
  await snapshot.close();
  expect(await database.keys().all()).toEqual(['later']);
});

test('closing the database releases the snapshots of its iterators', async () => {
  const database = new HtkvLevel(engine);
  await database.open();
  const iterator = database.iterator();
  const snapshot = database.snapshot();
  await database.close();
  await expect(iterator.next()).rejects.toMatchObject({ code: 'LEVEL_ITERATOR_NOT_OPEN' });
  expect(() => snapshot.ref()).toThrow('Snapshot is not open');
});

test('an iterator reads a few items first, then pages, and no more than it may return', async () => {
  const names = Array.from({ length: 3000 }, (_, index) => `key ${String(index).padStart(4, '0')}`);
  await engine.putMany(names.map((name) => [name, name]));
  const store = remoteStore(engine);
  const entries = vi.spyOn(store, 'entries');
  const database = new HtkvLevel(store);
  const found: unknown[] = [];
  for await (const [key] of database.iterator({ limit: 2500 })) found.push(key);
  expect(found).toEqual(names.slice(0, 2500));
  expect(entries.mock.calls.map(([range]) => range?.limit)).toEqual([16, 1000, 1000, 484]);
  const iterator = database.iterator({ reverse: true });
  expect(await iterator.next()).toEqual(['key 2999', 'key 2999']);
  iterator.seek('key 0002');
  expect(await iterator.next()).toEqual(['key 0002', 'key 0002']);
  expect(await iterator.nextv(5)).toHaveLength(2);
  expect(await iterator.next()).toBeUndefined();
  await iterator.close();
});

test('a key that is changed by the caller does not affect the iterator', async () => {
  await engine.putMany(Array.from({ length: 100 }, (_, index) => [`key ${100 + index}`, 'value']));
  const database = new HtkvLevel<Uint8Array, Uint8Array>(engine, {
    keyEncoding: 'view',
    valueEncoding: 'view',
  });
  let count = 0;
  for await (const [key, value] of database.iterator()) {
    expect([value.byteOffset, value.buffer.byteLength]).toEqual([0, value.length]);
    key.fill(0);
    count += 1;
  }
  expect(count).toBe(100);
});

test('wrong arguments and directories are reported', async () => {
  for (const source of [undefined, null, new Map(), 7]) {
    expect(() => new HtkvLevel(source as never)).toThrow('must be an open store or a directory path');
  }
  const database = new HtkvLevel(engine);
  await expect(database.put('k'.repeat(65_536), '')).rejects.toMatchObject({ code: 'VALIDATION_RANGE' });

  const foreign = freshDirectory();
  writeFileSync(join(foreign, 'CURRENT'), 'MANIFEST-000001\n');
  const refused = new HtkvLevel(foreign).open();
  await expect(refused).rejects.toMatchObject({
    code: 'LEVEL_DATABASE_NOT_OPEN',
    cause: { code: 'STORAGE_FOREIGN_FILE' },
  });
});

test('shards that are not engines can be iterated, and have no snapshots', async () => {
  const shards = Object.assign(new DistantStore(engine), {
    hasSnapshots: false,
    snapshot: () => {
      throw new Error('there are none');
    },
  });
  const database = new HtkvLevel(shards);
  await database.put('key', 'value');
  expect(await database.iterator().all()).toEqual([['key', 'value']]);
  expect(database.supports.explicitSnapshots).toBe(false);
  expect(() => database.snapshot()).toThrow(expect.objectContaining({ code: 'LEVEL_NOT_SUPPORTED' }));
});

test('a batch has its values whatever their characters and lengths, and allocates nothing for each', async () => {
  const database = new HtkvLevel(engine);
  const put = (value: string, index: number) => ({ type: 'put', key: `${index}`, value }) as const;
  const values = ['', 'ü'.repeat(90), 'a'.repeat(100), '😀😀', 'b'.repeat(5000), 'c'.repeat(70), '€', '😀'];
  await database.batch(values.map(put));
  expect(await database.values().all()).toEqual(values);
  const encode = vi.spyOn(TextEncoder.prototype, 'encode');
  await database.batch(Array.from({ length: 100 }, (_, index) => put('v'.repeat(100), index)));
  const { length } = encode.mock.calls;
  encode.mockRestore();
  expect(length).toBe(0);
  await database.close();
});

test('a directory that is open elsewhere is refused by the code that programs for Level look for', async () => {
  await expect(new HtkvLevel(join(directory, 'shared')).open()).rejects.toMatchObject({
    code: 'LEVEL_DATABASE_NOT_OPEN',
    cause: { code: 'LEVEL_LOCKED', cause: { code: 'STORAGE_LOCKED' } },
  });
});

test.for([
  [undefined, 1],
  [2 ** 20, 4],
] as const)(
  'with highWaterMarkBytes %s, next() reads %d large values ahead',
  async ([highWaterMarkBytes, count]) => {
    const keys = Array.from({ length: 6 }, (_, at) => `photo:${at}`);
    for (const key of keys) await engine.put(key, new Uint8Array(256 * 1024));
    const iterator = new HtkvLevel(new DistantStore(engine)).iterator({ highWaterMarkBytes } as object);
    await iterator.next();
    // Without a snapshot, only what was read ahead survives.
    await engine.clear({ lt: 'photo:5' });
    expect((await iterator.all()).map(([key]) => key)).toEqual([...keys.slice(1, count), 'photo:5']);
  },
);
