/** In every location, a loop yields what a cursor over the current state would, whatever its thread writes meanwhile. */
import { until } from '@htkv/development/real-time';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { collection } from '@htkv/documents';
import { StorageManager, type Namespace } from '@htkv/namespaces';
import type { Database, DatabaseTransaction } from '@htkv/open';
import { encodings } from '@htkv/engine';
import { backendOf } from '@htkv/store/internal';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';

interface Item {
  readonly id: number;
  readonly rank: number;
  readonly tags: readonly number[];
  readonly revision: number;
}

type Items = Awaited<ReturnType<typeof itemsOf>>;
type Queries = Items | ReturnType<Items['in']>;
type Values = Database | DatabaseTransaction;

interface Range {
  readonly reverse: boolean;
  readonly limit: number | undefined;
}

interface Loop {
  readonly start: (items: Queries, range: Range, values: Values) => AsyncIterable<unknown>;
  readonly termsOf: (item: Item) => readonly number[];
  readonly shown: (item: Item, term: number) => unknown;
  /** Whether an item comes at each of its terms. */
  readonly repeats?: true;
}

/** More than the first read of an index. */
const IDS = 18;
/** The steps of the stopped clock. A client adds the real time since its server's last response, which must be negligible. */
const MINUTE = 60_000;
const byKey = (): number[] => [0];
const byRank = ({ rank }: Item): number[] => [rank];
const byTag = ({ tags }: Item): readonly number[] => tags;
const whole = (item: Item): Item => item;
const idOf = ({ id }: Item): number => id;
const entryOf = (item: Item): unknown => [item.id, item];

const LOOPS: Readonly<Record<string, Loop>> = {
  plain: { start: (_, range, values) => values.entries(range), termsOf: byKey, shown: entryOf },
  entries: { start: (items, range) => items.entries(range), termsOf: byKey, shown: entryOf },
  keys: { start: (items, range) => items.keys(range), termsOf: byKey, shown: idOf },
  values: { start: (items, range) => items.values(range), termsOf: byKey, shown: whole },
  ranks: { start: ({ by }, range) => by.rank.values(range), termsOf: byRank, shown: whole },
  tags: { start: ({ by }, range) => by.tag.entries(range), termsOf: byTag, shown: entryOf },
  'each tag': {
    start: ({ by }, range) => by.tag.keys({ ...range, distinct: false }),
    termsOf: byTag,
    shown: idOf,
    repeats: true,
  },
  terms: {
    start: ({ by }, range) => by.tag.terms(range),
    termsOf: byTag,
    shown: (_, term) => term,
    repeats: true,
  },
};

function itemsOf(db: Database, name: string) {
  return db.collection(name, {
    key: idOf,
    indexes: { rank: ({ rank }: Item) => rank, tag: { each: ({ tags }: Item) => tags } },
  });
}

function itemAt(id: number): Item {
  return { id, rank: id, tags: [id], revision: 0 };
}

/** Stops the clock, and returns a function that advances it and returns the time. */
function stoppedClock(): (ms: number) => number {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  return (ms) => vi.advanceTimersByTime(ms).getMockedSystemTime()!.getTime();
}

/** The key of a document in `db.store`. */
function storedKey(collection: string, id: number): Uint8Array {
  return Buffer.concat([
    Buffer.from(`collections/${collection}/d/`),
    encodings.tuple.encode([id]) as Uint8Array,
  ]);
}

/** Runs one loop with random writes, and compares each result with the model's. */
async function compare(
  handles: readonly Database[],
  name: string,
  isJoined: boolean,
  seed: string,
  pass: (ms: number) => number,
): Promise<void> {
  let draws = 0;
  const below = (count: number): number => numberOf(`${seed} ${name} ${isJoined} ${(draws += 1)}`) % count;
  const draw = (id: number): Item => ({
    id,
    rank: below(IDS),
    tags: [below(8), 8 + below(8)],
    revision: draws,
  });
  const { start, termsOf, shown, repeats = false } = LOOPS[name]!;
  const [db, isPlain] = [handles[0]!, name === 'plain'];
  // The raw writes of the last comparison have left entries for which opening would reject.
  await db.store.clear();
  const collections = await Promise.all(handles.map((handle) => itemsOf(handle, 'items')));
  const model = new Map(Array.from({ length: IDS }, (_, id) => [2 * id, draw(2 * id)]));
  await db.store.clear();
  const scratch = await db.collection('scratch', { key: idOf });
  await (isPlain ? db.putMany(model) : collections[0]!.putMany(model.values()));
  const expiries = new Map<number, number>();
  for (const [id, item] of model) {
    if (isJoined || below(3) > 0) continue;
    const expiresAt = pass(0) + MINUTE * (1 + below(4));
    expiries.set(id, expiresAt);
    await (isPlain ? db.put(id, item, { expiresAt }) : collections[0]!.put(item, { expiresAt }));
  }

  const range = { reverse: below(2) === 0, limit: below(3) === 0 ? 10 : undefined };
  const nameOf = (id: number, term: number): string => (repeats ? `${id} ${term}` : `${id}`);
  const pending = new Set(
    [...model.values()].flatMap((item) => termsOf(item).map((term) => nameOf(item.id, term))),
  );
  let [cursor, left] = [-Infinity, range.limit ?? Infinity];
  const next = (): unknown => {
    const [first] = [...model.values()]
      .flatMap((item) => termsOf(item).map((term) => ({ item, term })))
      .map((each) => ({
        ...each,
        at: (100 * each.term + (name === 'terms' ? 0 : each.item.id)) * (range.reverse ? -1 : 1),
      }))
      .filter(({ item, term, at }) => at > cursor && pending.has(nameOf(item.id, term)))
      .toSorted((one, other) => one.at - other.at);
    if (first === undefined || left === 0) return undefined;
    [cursor, left] = [first.at, left - 1];
    pending.delete(nameOf(first.item.id, first.term));
    return shown(first.item, first.term);
  };

  const forget = (id: number): void => {
    model.delete(id);
    expiries.delete(id);
    // A plain value that is stored again counts as added.
    if (isPlain) pending.delete(`${id}`);
  };
  const writeOne = async (values: Values, items: Queries, id: number): Promise<unknown> => {
    const [item, kind] = [draw(id), below(3)];
    if (kind === 0 || (isJoined && !model.has(id))) {
      forget(id);
      return (isPlain ? values : items).delete(id);
    }
    const updates = kind === 1 && model.has(id);
    model.set(id, item);
    if (updates) return isPlain ? values.update(id, () => item) : items.update(id, () => item);
    expiries.delete(id);
    return isPlain ? values.put(id, item) : items.put(item);
  };
  /** A document that is stored after this counts as added. */
  const lose = (id: number): void => {
    forget(id);
    for (let term = 0; term < IDS; term += 1) pending.delete(nameOf(id, term));
  };
  const letTimePass = (): void => {
    const now = pass(MINUTE);
    for (const [id, expiresAt] of expiries) if (expiresAt <= now) lose(id);
  };
  /** These writes keep no index, so they change no terms, and leave entries that only their documents show to be stale. */
  const writeBytes = async ({ store }: Database, id: number): Promise<unknown> => {
    const [key, item, kind] = [storedKey(isPlain ? 'htkv.values' : 'items', id), model.get(id), below(5)];
    if (kind < 2 && (item !== undefined || isPlain)) {
      const changed = { ...(item ?? draw(id)), revision: -draws };
      await scratch.put(changed);
      const value = (await store.get(storedKey('scratch', id)))!;
      model.set(id, changed);
      const options = { expiresAt: expiries.get(id) };
      return kind === 0
        ? store.put(key, value, options)
        : store.transaction((tx) => tx.put(key, value, options));
    }
    if (name === 'terms') return undefined;
    lose(id);
    if (kind === 2) return store.consume(key);
    return kind === 3 ? store.delete(key) : store.clear({ gte: key, lte: key });
  };
  const write = async (id: number): Promise<unknown> => {
    const handle = below(2);
    const [values, items, kind] = [handles[handle]!, collections[handle]!, below(9)];
    if (kind === 8) return letTimePass();
    if (kind > 5) return writeBytes(values, id);
    if (kind > 2) return writeOne(values, items, id);
    if (kind === 2) return values.transaction((tx) => writeOne(tx, items.in(tx), id));
    const ids = [id, id + 1, id + 2];
    if (kind === 1) {
      for (const each of ids) forget(each);
      return (isPlain ? values : items).clear({ gte: id, lte: id + 2 });
    }
    const many = ids.map(draw);
    for (const item of many) {
      model.set(item.id, item);
      expiries.delete(item.id);
    }
    return isPlain ? values.putMany(many.map((item) => [item.id, item])) : items.putMany(many);
  };

  const run = async (values: Values, items: Queries): Promise<void> => {
    for await (const result of start(items, range, values)) {
      expect(result, name).toEqual(next());
      if (below(2) === 0) continue;
      await (isJoined ? writeOne(values, items, 2 * below(IDS)) : write(below(2 * IDS)));
    }
    expect(next(), name).toBeUndefined();
  };
  await (isJoined ? db.transaction((tx) => run(tx, collections[0]!.in(tx))) : run(db, collections[0]!));
}

describe.for(LOCATIONS)('in %s', (location) => {
  test('loops agree with the model', async () => {
    // The clock of PostgreSQL cannot be set, so nothing expires there.
    const pass = location === 'PostgreSQL' ? () => 4e12 : stoppedClock();
    const handles = await handlesAt(location);
    await forSeeds('loops that write', 1, async (seed) => {
      for (const name of Object.keys(LOOPS)) await compare(handles, name, false, seed, pass);
      // A transaction's own writes take the same path in every location.
      for (const name of location === 'memory' ? Object.keys(LOOPS) : ['plain', 'ranks'])
        await compare(handles, name, true, seed, pass);
    });
  });

  test('a loop yields nothing that has expired', async () => {
    const pass = location === 'PostgreSQL' ? undefined : stoppedClock();
    const [db] = await handlesAt(location);
    const items = await itemsOf(db, 'items');
    const hasExpired = async (): Promise<boolean> => !(await db.has(3)) && !(await items.has(3));
    for (const [name, { start, shown }] of Object.entries(LOOPS)) {
      for (const id of [0, 1, 2, 3]) {
        const expiry = pass === undefined ? { ttl: 50 } : { expiresAt: pass(0) + MINUTE };
        const options = id % 2 === 0 ? {} : expiry;
        await Promise.all([items.put(itemAt(id), options), db.put(id, itemAt(id), options)]);
      }
      const results: unknown[] = [];
      for await (const result of start(items, { reverse: false, limit: undefined }, db))
        if (results.push(result) === 1) await (pass?.(MINUTE) ?? until(hasExpired));
      expect(results, name).toEqual([0, 2].map((id) => shown(itemAt(id), id)));
    }
  });

  test('a loop ends as soon as it is aborted', async () => {
    const [db] = await handlesAt(location);
    const items = await itemsOf(db, 'items');
    await Promise.all([0, 1, 2].flatMap((id) => [items.put(itemAt(id)), db.put(id, itemAt(id))]));
    for (const [name, { start }] of Object.entries(LOOPS)) {
      const [controller, reason] = [new AbortController(), new Error('enough')];
      const range = { reverse: false, limit: undefined, signal: controller.signal };
      const loop = start(items, range, db)[Symbol.asyncIterator]();
      await loop.next();
      controller.abort(reason);
      await expect(loop.next(), name).rejects.toBe(reason);
    }
  });

  test('a loop skips the values that are added ahead of it', async () => {
    const [db, other] = await handlesAt(location);
    await db.putMany([0, 4].map((id) => [id, id]));
    const value = (await db.store.get(storedKey('htkv.values', 0)))!;
    const keys: unknown[] = [];
    for await (const [key] of db.entries()) {
      if (keys.push(key) > 1) continue;
      await db.put(1, 1);
      await other.store.put(storedKey('htkv.values', 2), value);
      await db.store.putMany([[storedKey('htkv.values', 3), value]]);
    }
    expect(keys).toEqual([0, 4]);
  });

  test('a loop over an index forgets the entries that it has confirmed for a deleted document', async () => {
    const [db, other] = await handlesAt(location);
    const items = await itemsOf(db, 'items');
    await items.put({ ...itemAt(0), tags: Array.from({ length: 40 }, (_, tag) => tag) });
    let count = 0;
    for await (const id of items.by.tag.keys({ distinct: false }))
      if ((count += 1) === 16) await other.store.delete(storedKey('items', id));
    expect(count).toBe(16);
  });

  test('a loop sees a write that began before it', async () => {
    const [db] = await handlesAt(location);
    const items = await itemsOf(db, 'items');
    for (const name of ['plain', 'keys', 'ranks']) {
      await Promise.all([
        items.putMany([0, 1, 2].map(itemAt)),
        db.putMany([0, 1, 2].map((id) => [id, itemAt(id)])),
      ]);
      const [written, mayCommit] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
      const committed = db.transaction(async (tx) => {
        await Promise.all([tx.delete(1), items.in(tx).delete(1)]);
        written.resolve();
        await mayCommit.promise;
      });
      await written.promise;
      const [{ start, shown }, results] = [LOOPS[name]!, [] as unknown[]];
      for await (const result of start(items, { reverse: false, limit: undefined }, db)) {
        results.push(result);
        mayCommit.resolve();
        await committed;
      }
      expect(results).toEqual([0, 2].map((id) => shown(itemAt(id), 0)));
    }
  });
});

describe.for(['a guest', 'a server'] as const)('in %s', (location) => {
  test('the writes of a loop and of a busy thread cost it no reads', async () => {
    const pass = stoppedClock();
    const [db, other] = await handlesAt(location);
    const [items, all] = [await itemsOf(db, 'items'), Array.from({ length: 40 }, (_, id) => itemAt(id))];
    await items.putMany(all, { ttl: 1000 * MINUTE });
    const reads = (['fullEntries', 'keys', 'getMany'] as const).map((name) => vi.spyOn(db.store, name));
    // A server reads index entries and their documents in one request.
    const isLinked = location === 'a server';
    if (isLinked) reads.push(vi.spyOn(backendOf(db.store) as never, 'linksAnd'));
    onTestFinished(() => reads.forEach((spy) => spy.mockRestore()));
    const counts: number[] = [];
    for (const query of [items.keys(), items.values(), items.by.rank.values()]) {
      for await (const result of query) {
        const item = typeof result === 'number' ? itemAt(result) : result;
        pass(MINUTE);
        await Promise.all([items.put({ ...item, revision: 1 }), other.put('visits', item.id)]);
      }
      counts.push(reads.flatMap(({ mock }) => mock.calls.splice(0)).length);
    }
    expect(counts).toEqual([3, 1, isLinked ? 2 : 4]);
  });

  test('a slow loop over keys stops reading values after a large one, and still notices expiry', async () => {
    const pass = stoppedClock();
    const [db] = await handlesAt(location);
    const ids = Array.from({ length: 40 }, (_, id) => id);
    for (const id of ids) await db.put(id, new Uint8Array(20_000), id === 30 ? { ttl: 29.5 * MINUTE } : {});
    const [read, keys] = [vi.spyOn(db.store, 'fullEntries'), [] as unknown[]];
    for await (const key of db.keys()) {
      keys.push(key);
      pass(MINUTE);
    }
    expect(keys).toEqual(ids.toSpliced(30, 1));
    expect(read.mock.calls.map(([range]) => range?.limit)).toEqual([16]);
  });
});

describe.for(['memory', 'a guest'] as const)('over a namespace in %s', (location) => {
  type Deletion = (space: Namespace, key: Uint8Array, storage: StorageManager) => Promise<unknown>;
  const DELETIONS: Readonly<Record<string, Deletion>> = {
    commit: ({ store }, key) => store.commit([{ type: 'delete', key }], { conditions: [{ key: 'none' }] }),
    delete: (space, key) => space.delete(key),
    batch: (space, key) => space.consumeMultiple([key], 'allOrNothing'),
    namespace: ({ name }, _, storage) => storage.deleteNamespace(name),
  };

  test.for(Object.keys(DELETIONS))('a loop sees the deletion by %s', async (route) => {
    const [db] = await handlesAt(location);
    const storage = await StorageManager.open({ store: db.store });
    onTestFinished(() => storage.close());
    for (const name of ['values', 'ranks']) {
      const space = await storage.createNamespace(name);
      const items = await collection(space.store, 'items', { key: idOf, indexes: { rank: idOf } });
      await items.putMany([0, 1, 2].map(itemAt));
      const loop = (name === 'ranks' ? items.by.rank : items).values()[Symbol.asyncIterator]();
      await loop.next();
      await DELETIONS[route]!(space, storedKey('items', 1), storage);
      if (route === 'namespace')
        await expect(loop.next()).rejects.toMatchObject({ code: 'NAMESPACES_NOT_FOUND' });
      else expect((await loop.next()).value).toEqual(itemAt(2));
    }
  });
});

test('a loop that changes only what it has passed reads nothing twice', async () => {
  const [db] = await handlesAt('a guest');
  const items = await itemsOf(db, 'items');
  await items.putMany(Array.from({ length: 10 }, (_, id) => ({ ...itemAt(id), tags: [id, 20 + id] })));
  const read = vi.spyOn(db.store, 'fullEntries');
  for (const query of [items.values(), items.by.rank.values(), items.by.tag.values({ limit: 100 })])
    for await (const item of query) await items.put({ ...item, rank: item.rank + 3 });
  expect(read).toHaveBeenCalledTimes(3);
});
