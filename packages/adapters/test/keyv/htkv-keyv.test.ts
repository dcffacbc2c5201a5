/**
 * Proves what the suite of Keyv does not test: expiry in the store, namespaces, failures, and that Keyv 6
 * works as Keyv 5 does.
 */
import { systemTime } from '@htkv/development/real-time';
import { HtkvKeyv } from '@htkv/adapters/keyv';
import { Keyv as Keyv5 } from 'keyv';
import { Keyv as Keyv6 } from 'keyv-6';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';

import { freshDirectory, smallEngine } from '../fresh-engine.ts';

const engine = smallEngine(freshDirectory());
afterAll(() => engine.close());
beforeEach(() => engine.clearSync());

/** What both versions have in common. */
interface Cache {
  get(key: string): Promise<unknown>;
  getMany(keys: string[]): Promise<unknown[]>;
  set(key: string, value: unknown, ttl?: number): Promise<boolean>;
  setMany(entries: { key: string; value: unknown; ttl?: number }[]): Promise<unknown>;
  has(key: string): Promise<boolean>;
  delete(key: string): Promise<boolean>;
  hasMany(keys: string[]): Promise<boolean[]>;
  deleteMany(keys: string[]): Promise<unknown>;
  iterator?: (namespace: undefined) => AsyncIterable<unknown>;
  clear(): Promise<void>;
  disconnect(): Promise<void>;
}

describe.for([
  ['Keyv 5', (namespace: string): Cache => new Keyv5({ store: new HtkvKeyv(engine), namespace })],
  ['Keyv 6', (namespace: string): Cache => new Keyv6({ store: new HtkvKeyv(engine), namespace })],
] as const)('%s', ([, open]) => {
  test('namespaces of one store are isolated', async () => {
    const [users, orders] = [open('users'), open('orders')];
    await users.set('1', { name: 'Ada' });
    await orders.setMany([
      { key: '1', value: 10 },
      { key: '2', value: 20 },
    ]);
    expect(await users.get('1')).toEqual({ name: 'Ada' });
    expect(await orders.getMany(['1', '2', '3'])).toEqual([10, 20, undefined]);
    await orders.clear();
    expect(await orders.has('1')).toBe(false);
    expect(await users.has('1')).toBe(true);
    expect(engine.size).toBe(1);
  });

  test('the store expires what has a ttl', async () => {
    const cache = open('cache');
    const before = systemTime();
    await cache.set('short', 1, 60_000);
    await cache.setMany([{ key: 'long', value: 2, ttl: 120_000 }]);
    await cache.set('forever', 3);
    const ends = engine
      .fullEntries()
      .toArray()
      .map(([, { expiresAt }]) => expiresAt);
    // In key order: forever, long, short.
    expect(ends[0]).toBeUndefined();
    expect(ends[1]).toBeGreaterThanOrEqual(before + 120_000);
    expect(ends[2]).toBeGreaterThanOrEqual(before + 60_000);
    expect(ends[2]).toBeLessThan(before + 120_000);
  });

  test('delete returns whether the key was there, and the store stays open', async () => {
    const cache = open('cache');
    await cache.set('key', 'value');
    expect(await cache.delete('key')).toBe(true);
    expect(await cache.delete('key')).toBe(false);
    await cache.disconnect();
    expect(engine.size).toBe(0);
  });
});

test('a read that fails is an error event', async () => {
  const closed = smallEngine(freshDirectory());
  const cache = new Keyv5({ store: new HtkvKeyv(closed) });
  const heard = vi.fn();
  cache.on('error', heard);
  await closed.close();
  expect(await cache.get('key')).toBeUndefined();
  expect(heard).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ code: 'ENGINE_CLOSED' }));
});

test('an argument that is not a store, and values that Keyv has not serialized, are refused', async () => {
  expect(() => new HtkvKeyv(new Map() as never)).toThrow('must be an open store');
  const cache = new HtkvKeyv(engine);
  await expect(cache.set('key', { value: 1 } as never)).rejects.toMatchObject({ code: 'VALIDATION_TYPE' });
  await expect(cache.setMany([{ key: 'a', value: 'a' }, { key: 'b' } as never])).rejects.toThrow('undefined');
  expect(engine.size).toBe(0);
});

const KEYS = ['a', 'b', 'a:b', 'ü'];

/** The calls that both versions have; their results differ by version. */
const CALLS: ((cache: Cache, key: string, other: string) => Promise<unknown>)[] = [
  (cache, key, other) => cache.set(key, other),
  (cache, key, other) => cache.setMany([key, other].map((each) => ({ key: each, value: key }))),
  (cache, key) => cache.get(key),
  (cache, key, other) => cache.getMany([key, other]),
  (cache, key) => cache.has(key),
  (cache, key, other) => cache.hasMany([key, other]),
  (cache, key) => cache.delete(key),
  (cache, key, other) => cache.deleteMany([key, other]),
  async (cache, key, other) => (key === other ? cache.clear() : undefined),
  async (cache) => {
    const entries = new Set<unknown>();
    for await (const entry of cache.iterator!(undefined)) entries.add(entry);
    return entries;
  },
];

test.for([
  ['Keyv 5', (namespace, store) => (store ? new Keyv5(store, { namespace }) : new Keyv5({ namespace }))],
  [
    'Keyv 5 without prefixes',
    (namespace, store) => new Keyv5({ store: store ?? new Map(), namespace, useKeyPrefix: false }),
  ],
  ['Keyv 6', (namespace, store) => (store ? new Keyv6(store, { namespace }) : new Keyv6({ namespace }))],
] satisfies [string, (namespace: string, store?: HtkvKeyv) => Cache][])(
  '%s returns the same as with stores of its own, one for each namespace',
  async ([, open]) => {
    const pairs = ['one', 'two'].map(
      (each) => [open(each, new HtkvKeyv(engine)), open(each, undefined)] as const,
    );
    for (let step = 1, state = 1; step <= 600; step += 1) {
      const pick = <Item>(items: readonly Item[]): Item => {
        state = (state * 48_271) % 2_147_483_647;
        return items[state % items.length]!;
      };
      const [[ours, own], call, key, other] = [pick(pairs), pick(CALLS), pick(KEYS), pick(KEYS)];
      expect(await call(ours, key, other), `${String(call)}: ${key}, ${other}`).toEqual(
        await call(own, key, other),
      );
    }
  },
);

test('a value that was stored without a prefix is read, replaced and deleted', async () => {
  const cache = new Keyv5({ store: new HtkvKeyv(engine), useKeyPrefix: false });
  engine.putManySync(['a', 'b'].map((key) => [key, '{"value":"earlier"}'] as const));
  expect([await cache.get('a'), await cache.has('a')]).toEqual(['earlier', true]);
  await cache.set('a', 'later');
  expect([await cache.get('a'), await cache.delete('b'), engine.size]).toEqual(['later', true, 1]);
});

test('instances of Keyv 5 that share one adapter keep their keys, and cannot clear', async () => {
  const store = new HtkvKeyv(engine);
  const caches = ['a', 'b'].map((namespace) => new Keyv5({ store, namespace }));
  const errors: unknown[] = [];
  for (const cache of caches) await cache.set('k', 1);
  caches[0]!.on('error', (error) => void errors.push(error));
  await caches[0]!.clear();
  expect(errors).toMatchObject([{ code: 'VALIDATION_TYPE' }]);
  expect([engine.has('a:k'), engine.has('b:k')]).toEqual([true, true]);
});

test.for([5, 6])('the option namespace limits clear() of Keyv %i to its own keys', async (version) => {
  engine.putSync('keyv:other', '1');
  const store = new HtkvKeyv(engine, { namespace: 'pages' });
  const cache: Cache = version === 5 ? new Keyv5(store) : new Keyv6(store);
  expect([await cache.set('a', 1), await cache.get('a')]).toEqual([true, 1]);
  await cache.clear();
  expect([await cache.has('a'), engine.size]).toEqual([false, 1]);
});

test('a ttl that ends beyond the safe integers never expires', async () => {
  const ttl = Number.MAX_SAFE_INTEGER;
  const caches: Cache[] = [
    new Keyv5({ store: new HtkvKeyv(engine) }),
    new Keyv6({ store: new HtkvKeyv(engine) }),
  ];
  for (const [index, cache] of caches.entries()) {
    await cache.set(`one${index}`, 1, ttl);
    await cache.setMany([{ key: `many${index}`, value: 2, ttl }]);
    expect(await cache.getMany([`one${index}`, `many${index}`])).toEqual([1, 2]);
  }
});
