/** A range whose properties are inherited, such as the getters and methods of a class, selects what a plain object does. */
import { encoded, prefixed, type KvStore } from '@htkv/engine';
import { expect, test } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';
import { KINDS, openTwo } from './kinds-of-store.ts';

interface Item {
  readonly id: number;
}

interface Queries {
  keys(range: never): { toArray(): unknown[] | Promise<unknown[]> };
  count(range: never): number | Promise<number>;
  page?(range: never): Promise<{ readonly keys: readonly unknown[] }>;
  clear(range: never): Promise<number>;
}

class Below<Bound> {
  readonly #end: Bound;

  constructor(end: Bound) {
    this.#end = end;
  }

  get lt(): Bound {
    return this.#end;
  }
}

class FirstTwo {
  readonly #end = 2;

  filter({ id }: Item): boolean {
    return id < this.#end;
  }
}

const ITEMS = Array.from({ length: 5 }, (_, id) => ({ id }));

/** How many keys each call selects, and then how many are left. */
async function countsOf(queries: Queries, given: object): Promise<number[]> {
  const range = given as never;
  const listed = (await queries.keys(range).toArray()).length;
  const paged = (await queries.page?.(range))?.keys.length ?? listed;
  return [
    listed,
    paged,
    await queries.count(range),
    await queries.clear(range),
    await queries.count({} as never),
  ];
}

function viewsOf(store: KvStore): KvStore[] {
  return [store, prefixed(store, 'view/'), encoded(store, { key: 'text' }) as unknown as KvStore];
}

async function firstKeyOf(changes: AsyncIterable<{ readonly key: unknown }>): Promise<unknown> {
  for await (const { key } of changes) return key instanceof Uint8Array ? Buffer.from(key).toString() : key;
  return undefined;
}

test.each(LOCATIONS)('in %s, queries of documents follow an inherited range', async (location) => {
  const [db] = await handlesAt(location);
  const items = await db.collection('items', {
    key: (item: Item) => item.id,
    indexes: { id: ({ id }) => id },
  });
  for (const range of [new Below(2), new FirstTwo(), Object.create({ limit: 2 }) as object]) {
    for (const count of [
      () => countsOf(db, range),
      () => countsOf(items, range),
      () => countsOf(items.by.id, range),
      () => db.transaction((tx) => countsOf(tx, range)),
      () => db.transaction((tx) => countsOf(items.in(tx), range)),
      () => db.transaction((tx) => countsOf(items.in(tx).by.id, range)),
    ]) {
      await Promise.all([items.putMany(ITEMS), db.putMany(ITEMS.map((item) => [item.id, item]))]);
      expect(await count(), String(count)).toEqual([2, 2, 2, 2, 3]);
    }
  }
});

test.each([...KINDS, 'a shared store'] as const)(
  '%s and its views follow an inherited range',
  async (kind) => {
    const [, store] = await openTwo(kind);
    for (const view of viewsOf(store))
      for (const range of [new Below('2'), Object.create({ limit: 2 }) as object]) {
        await Promise.all(ITEMS.map(({ id }) => view.put(String(id), '')));
        expect(await countsOf(view, range)).toEqual([2, 2, 2, 2, 3]);
        await store.clear();
      }
  },
);

test.each(LOCATIONS)('in %s, a watch of documents follows inherited options', async (location) => {
  const [db] = await handlesAt(location);
  const items = await db.collection('items', { key: (item: Item) => item.id });
  for (const item of ITEMS) await Promise.all([items.put(item), db.put(item.id, item)]);
  const options = Object.create({ gt: 2, since: 0 }) as object;
  const keys = [items.watch(options), db.watch(options)].map(firstKeyOf);
  await Promise.all([items.put({ id: 9 }), db.put(9, { id: 9 })]);
  expect(await Promise.all(keys)).toEqual([3, 3]);
});

test.each([...KINDS, 'a shared store'] as const)(
  'a watch of %s or its views follows inherited options',
  async (kind) => {
    const [, store] = await openTwo(kind);
    const options = Object.create({ gt: '2', lt: 'a', since: 0 }) as object;
    for (const view of viewsOf(store)) {
      for (const { id } of ITEMS) await view.put(String(id), '');
      const key = firstKeyOf(view.watch(options));
      await view.put('9', '');
      expect(await key).toBe('3');
    }
  },
);
