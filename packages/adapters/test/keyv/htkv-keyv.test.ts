/** Proves what the suite of Keyv does not ask: expiry in the store, namespaces, failures, and that Keyv 6 works as Keyv 5 does. */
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
  clear(): Promise<void>;
  disconnect(): Promise<void>;
}

describe.for([
  ['Keyv 5', (namespace: string): Cache => new Keyv5({ store: new HtkvKeyv(engine), namespace })],
  ['Keyv 6', (namespace: string): Cache => new Keyv6({ store: new HtkvKeyv(engine), namespace })],
] as const)('%s', ([, open]) => {
  test('namespaces of one store are apart', async () => {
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

  test('delete tells whether the key was there, and the store stays open', async () => {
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

test('what is no store, and values that Keyv has not serialized, are refused', async () => {
  expect(() => new HtkvKeyv(new Map() as never)).toThrow('expected a store');
  const cache = new HtkvKeyv(engine);
  await expect(cache.set('key', { value: 1 } as never)).rejects.toMatchObject({ code: 'VALIDATION_TYPE' });
  await expect(cache.setMany([{ key: 'a', value: 'a' }, { key: 'b' } as never])).rejects.toThrow('undefined');
  expect(engine.size).toBe(0);
});
