/** Proves that documents which are decoded in the engine's memory own all their parts, and are checked like any other. */
import { isDeepStrictEqual } from 'node:util';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { rejectionOf } from '@htkv/development/results';
import { open, type Database } from '@htkv/open';
import { backendOf } from '@htkv/store/internal';
import { expect, test } from 'vitest';

interface Item {
  readonly id: [string, Uint8Array];
  readonly serial: number;
  readonly part: unknown;
}

const PARTS = [
  'a string that is cut from a longer one',
  'a'.repeat(600),
  'é'.repeat(60),
  new Uint8Array(5).fill(1),
  new Uint8Array(500).fill(2),
  new Map([[Uint8Array.of(3), new Set([Uint8Array.of(4)])]]),
  Float64Array.of(0.5, 1.5),
  [new Uint8Array(500).fill(5), Int8Array.of(6)],
  new Uint8Array(300_000).fill(7),
];
const ITEMS = PARTS.map((part, serial): Item => ({
  id: [`the key of item ${serial}`, Uint8Array.of(serial, 9)],
  serial,
  part,
}));
const key = (item: Item): Item['id'] => item.id;
const indexes = {
  serial: { of: (item: Item) => item.serial, unique: true, plaintext: true },
  rank: { of: (item: Item) => item.serial, plaintext: true },
};
const PREFIX = 'collections/items/d/';

test.for(['memory', 'a directory'])('in %s, no result refers to lent or reused memory', async (location) => {
  await using db = await open(location === 'memory' ? ':memory:' : freshDirectory(), { ballastBytes: 0 });
  const lent = overwriteLentMemory(db);
  const results: unknown[] = [];
  for (const [at, item] of ITEMS.entries()) {
    // A new collection tries its first documents in place.
    const items = await db.collection(`items ${at}`, { key, indexes });
    const last = { ...item, id: ['the last', new Uint8Array()] as Item['id'], serial: 99 };
    await items.putMany([item, last]);
    const found: unknown[] = [await items.get(item.id), await items.by.serial.get(item.serial)];
    for (const source of [items, items.by.serial, items.by.rank]) {
      const { cursor, ...page } = await source.page({ limit: 1 });
      await useOtherMemory(db);
      found.push(page, (await source.page({ cursor })).items, await source.entries({ limit: 1 }).toArray());
    }
    const ranges = [{ items: [item], keys: [item.id] }, [last], [[item.id, item]]];
    results.push([found, [item, item, ...ranges, ...ranges, ...ranges]]);
  }
  await useOtherMemory(db);
  expect(lent.count).toBeGreaterThan(10 * ITEMS.length);
  for (const [at, [found, expected]] of (results as unknown[][]).entries())
    expect(isDeepStrictEqual(found, expected), `item ${at}`).toBe(true);
});

test('migrate and index functions may read and write, and their errors own their keys', async () => {
  await using db = await open(':memory:');
  overwriteLentMemory(db);
  await (await db.collection('items', { key })).putMany(ITEMS);
  const disturbed = <Result>(result: Result): Result => {
    void useOtherMemory(db);
    return result;
  };
  const failing = new Set<number>();
  let migrations = 0;
  const items = await db.collection('items', {
    key,
    version: 1,
    migrate: (item: Item): Item => {
      migrations += 1;
      if (failing.has(disturbed(item).serial)) throw new Error('cannot be migrated');
      return item;
    },
    indexes: {
      serial: { of: (item: Item) => disturbed(item.serial), unique: true },
      rank: (item: Item) => disturbed(item.serial),
    },
  });
  await items.ready();
  for (const source of [items, items.by.serial, items.by.rank]) {
    migrations = 0;
    const { items: found, keys } = await source.page();
    // The general path would correct a read whose memory was overwritten, and migrate again.
    expect(migrations).toBe(ITEMS.length);
    expect(isDeepStrictEqual([found, keys], [ITEMS, ITEMS.map(key)])).toBe(true);
  }
  failing.add(3);
  const errors = await Promise.all(
    [items.get(ITEMS[3]!.id), items.by.serial.get(3)].map((read) => read.catch((error: unknown) => error)),
  );
  await useOtherMemory(db);
  expect(errors.map((error) => items.keyOf(error))).toEqual([ITEMS[3]!.id, ITEMS[3]!.id]);
});

test('a getter of a key may read another key', async () => {
  await using db = await open(':memory:');
  await db.putMany([
    [['a', 1], 'first'],
    [['other', 2], 'second'],
  ]);
  const others: Promise<unknown>[] = [];
  const reading = Object.defineProperty(['a', 0], 1, { get: () => (others.push(db.get(['other', 2])), 1) });
  expect([await db.get(reading as [string, number]), await others[0]]).toEqual(['first', 'second']);
});

test.for<[string, (stored: Uint8Array) => Uint8Array, object, string]>([
  ['is cut short', (stored) => stored.subarray(0, -1), {}, 'ENGINE_NOT_DECODABLE'],
  ['has bytes after its end', (stored) => Uint8Array.of(...stored, 0), {}, 'ENGINE_NOT_DECODABLE'],
  ['has no content', (stored) => stored.subarray(0, 6), {}, 'ENGINE_NOT_DECODABLE'],
  ['has an unknown form', (stored) => stored.with(0, 9), {}, 'ENGINE_NOT_DECODABLE'],
  ['is marked as compressed', (stored) => stored.with(5, 0xfd), {}, 'ENGINE_NOT_DECODABLE'],
  ['has a later version', (stored) => stored.with(4, 1), {}, 'DOCUMENTS_VERSION_UNKNOWN'],
  [
    'lacks the required encryption',
    (stored) => stored,
    { encryption: { masterKey: new Uint8Array(32), required: true } },
    'CRYPTO_DECRYPT_FAILED',
  ],
])('every read refuses a document that %s', async ([, change, options, code]) => {
  await using db = await open(':memory:');
  const item = ITEMS[0]!;
  await (await db.collection('items', { key, indexes })).put(item);
  const [[storedKey, stored]] = (await db.store.entries({ prefix: PREFIX }).toArray()) as [
    [Uint8Array, Uint8Array],
  ];
  await db.store.put(storedKey, change(stored));
  const declare = () => db.collection('items', { key, indexes, ...options });
  const reads = [
    await rejectionOf((await declare()).get(item.id)),
    await rejectionOf((await declare()).by.serial.get(0)),
    await rejectionOf((await declare()).page()),
    await rejectionOf((await declare()).by.rank.page()),
    await rejectionOf((await declare()).by.serial.values().toArray()),
  ];
  expect(reads).toEqual(reads.map(() => code));
});

test('a document of an earlier version is migrated and validated', async () => {
  await using db = await open(':memory:');
  await (await db.collection('items', { key })).putMany(ITEMS.slice(0, 2));
  const validate = (item: unknown) =>
    (item as Item).serial === 10 ? { value: item } : { issues: [{ message: '' }] };
  const items = await db.collection('items', {
    schema: { '~standard': { version: 1, validate } },
    key: (item) => key(item as Item),
    version: 1,
    migrate: (item: Item) => ({ ...item, serial: item.serial + 10 }),
  });
  expect(await items.get(ITEMS[0]!.id)).toMatchObject({ serial: 10 });
  expect(await rejectionOf(items.get(ITEMS[1]!.id))).toBe('DOCUMENTS_INVALID');
});

/** From now on, the engine lends one array, between bytes that look like CBOR, and overwrites it after each use. */
function overwriteLentMemory(db: Database): { readonly count: number } {
  const reader = backendOf(db.store).local()!;
  const memory = new Int32Array(100_000);
  const lent = { count: 0 };
  const lending =
    (take: (words: Int32Array, from: number, length: number) => unknown) =>
    (words: Int32Array, from: number, length: number): unknown => {
      const count = Math.ceil(length / 4);
      memory.set(words.subarray(from, from + count), 1);
      lent.count += 1;
      const result = take(memory, 1, length);
      memory.fill(0x61616161, 0, count + 2);
      return result;
    };
  // Every function but the `keyAt` of `takeValues` is a `Take`.
  for (const name of ['takeValue', 'takeValues', 'takeRange'] as const) {
    const call = reader[name].bind(reader) as (...given: unknown[]) => unknown;
    Reflect.set(reader, name, (first: unknown, ...rest: never[]) =>
      call(
        first,
        ...rest.map((each, at) => (name === 'takeValues' && at === 0 ? each : each && lending(each))),
      ),
    );
  }
  return lent;
}

/** Fills the memory that all reads reuse for keys and copies. It has done so when it returns. */
function useOtherMemory(db: Database): Promise<unknown> {
  const other = 'x'.repeat(200);
  return Promise.all([
    db.put(other, new Int8Array(3_000).fill(-1), { durability: 'memory' }),
    db.get(other),
    db.page(),
  ]);
}
