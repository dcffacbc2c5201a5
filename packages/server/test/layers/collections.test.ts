/** Proves that collections work on every kind of store: two handles sell the same stock at once, and then page through the orders. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { HttpStore } from '@htkv/client';
import { collection } from '@htkv/documents';
import { errorCode, prefixed, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { expect, onTestFinished, test, vi } from 'vitest';

import { served } from '../served.ts';
import { KINDS, openTwo } from './kinds-of-store.ts';

const ALL_KINDS = [...KINDS, 'a shared store', 'a view', 'a namespace', 'a namespace of shards'] as const;

async function openAny(kind: (typeof ALL_KINDS)[number]): Promise<KvStore[]> {
  if (kind === 'a view') return (await openTwo('a server')).map((store) => prefixed(store, 'tenant/'));
  if (kind !== 'a namespace' && kind !== 'a namespace of shards') return openTwo(kind);
  const engine = { memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };
  const storage = await StorageManager.open(
    kind === 'a namespace'
      ? { store: (await openTwo('an engine'))[0] }
      : { dataDir: freshDirectory(), engine },
  );
  onTestFinished(() => storage.close());
  const { store } = await storage.createNamespace('shop', { shardCount: kind === 'a namespace' ? 1 : 3 });
  return [store, store];
}

async function shopIn(store: KvStore) {
  const stock = await collection(store, 'stock', { key: (item: { sku: string; left: number }) => item.sku });
  const orders = await collection(store, 'orders', {
    indexes: {
      serial: { of: (order: { serial: number }) => order.serial, unique: true },
      day: () => new Date(0),
    },
  });
  const sell = (): Promise<string> =>
    orders.transaction(async (tx) => {
      const { left } = await stock.in(tx).update('tea', (item) => ({ ...item, left: item.left - 1 }));
      return tx.add({ serial: left });
    });
  return { stock, orders, sell };
}

test.for(ALL_KINDS)(
  'on %s, collections share transactions, and their indexes and watches follow',
  async (kind) => {
    const shops = await Promise.all((await openAny(kind)).map(shopIn));
    const { stock, orders } = shops[1]!;
    await using changes = stock.watch();
    await stock.add({ sku: 'tea', left: 0 });
    expect((await changes.next()).value).toMatchObject({ key: 'tea', value: { left: 0 } });
    const callers = [...shops, ...shops, ...shops];
    await Promise.all(
      callers.map((shop) => shop.stock.update('tea', (item) => ({ ...item, left: item.left + 1 }))),
    );
    const ids = await Promise.all(callers.map((shop) => shop.sell()));
    const first = await orders.by.day.page({ eq: new Date(0), limit: 3 });
    const second = await orders.by.day.page({ eq: new Date(0), limit: 3, cursor: first.cursor });
    expect([[...first.keys, ...second.keys], second.cursor]).toEqual([ids.toSorted(), undefined]);
    expect([
      await stock.get('tea'),
      await orders.put({ serial: 5 }).catch(errorCode),
      await orders.by.serial.count({ lt: 4 }),
      await orders.verify(),
      await orders.delete(ids[0]!),
      await orders.clear(),
      await orders.by.day.count(),
    ]).toEqual([{ sku: 'tea', left: 0 }, 'DOCUMENTS_NOT_UNIQUE', 4, [], true, 5, 0]);
  },
);

test('over HTTP, neither a page nor a putMany takes a request for each document', async () => {
  await using server = await served();
  const send = vi.fn<typeof fetch>(fetch);
  const { orders } = await shopIn(new HttpStore(server.url, { fetch: send }));
  const requestsOf = (call: Promise<unknown>): Promise<number> =>
    call.then(() => send.mock.calls.splice(0).length);
  await requestsOf(orders.ready());
  expect(await requestsOf(orders.putMany(Array.from({ length: 300 }, (_, serial) => ({ serial }))))).toBe(3);
  expect(await requestsOf(orders.by.serial.page({ limit: 200 }))).toBe(2);
});
