/** In every location, a loop yields the state of its start, whatever is written or expires meanwhile. */
import { forSeeds, numberOf } from '@htkv/development/trials';
import { collection } from '@htkv/documents';
import { StorageManager } from '@htkv/namespaces';
import type { Database, DatabaseTransaction } from '@htkv/open';
import { backendOf, releaseIdleLoops } from '@htkv/store/internal';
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

/** What a loop over `all` yields. */
function resultsOf(name: string, all: readonly Item[], { reverse, limit }: Range): unknown[] {
  const { termsOf, shown, repeats = false } = LOOPS[name]!;
  const places = all
    .flatMap((item) => termsOf(item).map((term) => ({ item, term, at: 100 * term + item.id })))
    .toSorted((one, other) => (one.at - other.at) * (reverse ? -1 : 1));
  const nameOf = ({ item, term }: (typeof places)[number]): string =>
    name === 'terms' ? `${term}` : repeats ? `${item.id} ${term}` : `${item.id}`;
  return [...Map.groupBy(places, nameOf).values()]
    .slice(0, limit)
    .map(([first]) => shown(first!.item, first!.term));
}

/** Runs one loop with random writes. In a transaction, some of its documents are that transaction's own. */
async function compare(
  handles: readonly Database[],
  name: string,
  isJoined: boolean,
  seed: string,
): Promise<void> {
  let draws = 0;
  const below = (count: number): number => numberOf(`${seed} ${name} ${isJoined} ${(draws += 1)}`) % count;
  const draw = (id: number): Item => ({
    id,
    rank: below(IDS),
    tags: [below(8), 8 + below(8)],
    revision: draws,
  });
  const [db, isPlain] = [handles[0]!, name === 'plain'];
  const collections = await Promise.all(handles.map((handle) => itemsOf(handle, 'items')));
  await (isPlain ? db : collections[0]!).clear();
  const all = Array.from({ length: IDS }, (_, id) => draw(2 * id));
  const putMany = (values: Values, items: Queries, some: readonly Item[]): Promise<unknown> =>
    isPlain ? values.putMany(some.map((item) => [item.id, item])) : items.putMany(some);
  const write = (values: Values, items: Queries): Promise<unknown> => {
    const [id, kind] = [below(2 * IDS), below(4)];
    if (kind === 0) return (isPlain ? values : items).delete(id);
    if (kind === 1) return (isPlain ? values : items).clear({ gte: id, lte: id + 2 });
    return putMany(values, items, [id, id + 1, id + 2].map(draw));
  };
  const range = { reverse: below(2) === 0, limit: below(3) === 0 ? 10 : undefined };
  const run = async (values: Values, items: Queries): Promise<void> => {
    await putMany(values, items, all.slice(IDS / 2));
    const results: unknown[] = [];
    for await (const result of LOOPS[name]!.start(items, range, values)) {
      const handle = below(2);
      results.push(result);
      await (isJoined ? write(values, items) : write(handles[handle]!, collections[handle]!));
    }
    expect(results, name).toEqual(resultsOf(name, all, range));
  };
  await putMany(db, collections[0]!, all.slice(0, IDS / 2));
  await (isJoined ? db.transaction((tx) => run(tx, collections[0]!.in(tx))) : run(db, collections[0]!));
}

/** More than one reply has. */
const MANY = Array.from({ length: 1_100 }, (_, id) => itemAt(id));

async function restOf(loop: AsyncIterator<unknown>): Promise<number> {
  let count = 0;
  while ((await loop.next()).done !== true) count += 1;
  return count;
}

describe.for(LOCATIONS)('in %s', (location) => {
  test('loops agree with the model', async () => {
    const handles = await handlesAt(location);
    await forSeeds('loops that write', 1, async (seed) => {
      for (const name of Object.keys(LOOPS)) await compare(handles, name, false, seed);
      // A transaction's own writes take the same path in every location.
      for (const name of location === 'memory' ? Object.keys(LOOPS) : ['plain', 'ranks'])
        await compare(handles, name, true, seed);
    });
  });

  test('a loop yields what expires after its start', async () => {
    const pass = location === 'PostgreSQL' ? undefined : stoppedClock();
    const [db] = await handlesAt(location);
    const items = await itemsOf(db, 'items');
    await items.putMany(MANY);
    const loops = [items.keys(), items.by.rank.values(), items.by.tag.terms()].map((query) =>
      query[Symbol.asyncIterator](),
    );
    // The clock of PostgreSQL cannot be set.
    if (pass !== undefined) await items.put(MANY.at(-1)!, { expiresAt: pass(0) + MINUTE });
    for (const loop of loops) await loop.next();
    if (pass === undefined) await items.put(MANY.at(-1)!, { ttl: 0 });
    pass?.(2 * MINUTE);
    expect(await items.count()).toBe(MANY.length - 1);
    expect(await Promise.all(loops.map(restOf))).toEqual(loops.map(() => MANY.length - 1));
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

  test('200 open loops, each of another state, delay neither each other nor writes', async () => {
    const [db, other] = await handlesAt(location);
    const [items, written] = [await itemsOf(db, 'items'), await itemsOf(other, 'items')];
    await items.putMany(MANY.slice(0, 150));
    const loops: AsyncIterator<unknown>[] = [];
    for (let id = 150; id < 350; id += 1) {
      loops.push(items.by.rank.keys()[Symbol.asyncIterator]());
      await loops.at(-1)!.next();
      await written.put(itemAt(id));
    }
    const chosen = [0, 1, 100, 199];
    expect(await Promise.all(chosen.map((at) => restOf(loops[at]!)))).toEqual(chosen.map((at) => 149 + at));
    for (const loop of loops) await loop.return?.();
  });

  test('a loop that has been idle for long loses its state, and says how to continue', async () => {
    const [db] = await handlesAt(location);
    const items = await itemsOf(db, 'items');
    await items.putMany(MANY);
    for (const query of [items.values(), items.by.rank.values()]) {
      const [slow, idle] = [query[Symbol.asyncIterator](), query[Symbol.asyncIterator]()];
      await idle.next();
      for (let period = 0; period < 3; period += 1) {
        await slow.next();
        await slow.next();
        releaseIdleLoops();
      }
      expect(await restOf(slow)).toBe(MANY.length - 6);
      // A state of PostgreSQL holds nothing.
      if (location === 'PostgreSQL') expect(await restOf(idle)).toBe(MANY.length - 1);
      else
        await expect(restOf(idle)).rejects.toMatchObject({
          code: 'ENGINE_SNAPSHOT_LOST',
          message: expect.stringContaining('page()'),
        });
    }
  });
});

describe.for(['a guest', 'a server'] as const)('in %s', (location) => {
  test('the writes of a loop cost it no reads', async () => {
    const [db] = await handlesAt(location);
    const items = await itemsOf(db, 'items');
    await items.putMany(MANY.slice(0, 40));
    const backend = backendOf(db.store);
    const reads = [
      vi.spyOn(db.store, 'fullEntries'),
      vi.spyOn(db.store, 'keys'),
      vi.spyOn(backend, 'linksAnd'),
      vi.spyOn(backend, 'holdState'),
    ];
    const counts: number[] = [];
    for (const query of [items.keys(), items.values(), items.by.rank.values()]) {
      for await (const result of query)
        await items.put({ ...itemAt(typeof result === 'number' ? result : result.id), revision: 1 });
      counts.push(reads.flatMap(({ mock }): unknown[] => mock.calls.splice(0)).length);
    }
    expect(counts).toEqual([1, 1, 1]);
  });
});

test.for(['memory', 'a guest'] as const)(
  'over a namespace in %s, a loop yields the state of its start',
  async (location) => {
    const [db] = await handlesAt(location);
    const storage = await StorageManager.open({ store: db.store });
    onTestFinished(() => storage.close());
    const items = await collection((await storage.createNamespace('one')).store, 'items', {
      key: idOf,
      indexes: { rank: idOf },
    });
    for (const query of [items.values(), items.by.rank.values()]) {
      await items.putMany(MANY);
      const loop = query[Symbol.asyncIterator]();
      await loop.next();
      await items.clear();
      expect(await restOf(loop)).toBe(MANY.length - 1);
    }
  },
);
