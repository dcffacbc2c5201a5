/** Proves that the pauses of reads make no call fail that would succeed without them. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { Resources } from '@htkv/development/resources';
import { collection } from '@htkv/documents';
import { encoded, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { open, type Database, type OpenOptions } from '@htkv/open';
import { ShardedStore } from '@htkv/sharding';
import { isReadPaused, realTime, Slices } from '@htkv/store/internal';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';

import { served } from '../served.ts';
import { SAME_AS_ENGINE, STORE_NAMES, STORES } from './stores.ts';

interface Row {
  readonly id: number;
}

type Rows = Awaited<ReturnType<typeof rowsIn>>;
type Joined = Parameters<Parameters<Rows['transaction']>[0]>[0];

/** More than two groups of an engine's range. */
const COUNT = 600;
const QUICK = { durability: 'memory' } as const;
const CONFIG = { ...QUICK, memoryBudget: 2 ** 22, ballastBytes: 0 };

/** Every check finds the slice over. */
beforeEach(() => {
  const spy = vi.spyOn(Slices.prototype, 'isOver', 'get').mockReturnValue(true);
  return () => spy.mockRestore();
});

const READS: Record<string, (joined: Joined, rows: Rows) => unknown> = {
  loop: (joined) => walk(joined.values()),
  array: (joined) => joined.entries({ reverse: true }).toArray(),
  keys: (joined) => joined.keys().toArray(),
  count: (joined) => joined.count(),
  offset: (joined) => joined.values({ offset: COUNT - 1 }).toArray(),
  'index loop': (joined) => walk(joined.by.id.values()),
  'index array': (joined) => joined.by.id.keys().toArray(),
  'index count': async (joined) => [await joined.get(0), await joined.by.id.count()],
  async clear(joined) {
    const count = await joined.clear({ lt: 100 });
    for (let id = 0; id < count; id += 1) await joined.put({ id });
  },
  async 'outside the transaction'(joined, rows) {
    await joined.get(0);
    await joined.outside(() =>
      Promise.all([
        rows.count(),
        rows.values().toArray(),
        rows.page({ offset: COUNT - 1 }),
        walk(rows.keys()),
      ]),
    );
  },
};

/** In these, a read or commit waits for I/O. */
const REMOTE = new Set([
  '`open(path)`',
  'shared guest',
  'HTTP client',
  'cluster',
  'cold tier',
  "`open('postgres://…')`",
]);
const LAYERED: Record<string, () => Promise<KvStore>> = {
  'an owner with callTimeoutMs': async () =>
    (await opened(freshDirectory(), { callTimeoutMs: 2 ** 30 })).store,
  'a limited namespace in an owner': async () => (await namespaceIn(await opened(freshDirectory())))[0],
  async 'shards of owners'() {
    const stores = [(await opened(freshDirectory())).store, (await opened(freshDirectory())).store];
    return ShardedStore.open(stores);
  },
  async 'a tier that has moved nothing'() {
    const store = await TieredStore.open(await column('engine'), { objects: new MemoryObjects() });
    onTestFinished(() => store.close());
    return store;
  },
};
for (const name of STORE_NAMES)
  if (!REMOTE.has(name) && !SAME_AS_ENGINE.has(name)) LAYERED[name] = () => column(name);

test.for(Object.keys(LAYERED))('in %s, a transaction commits beside a write in every turn', async (name) => {
  const store = await LAYERED[name]!();
  const rows = await rowsIn(store);
  for (const [kind, read] of Object.entries(READS)) {
    for (const attempts of [1, 3, 10]) {
      const body = async (joined: Joined): Promise<void> => {
        await read(joined, rows);
        await joined.put({ id: -1 });
      };
      const running = beside(
        () => rows.put({ id: 0 }, QUICK),
        () => rows.transaction(body, { ...QUICK, attempts }),
      );
      await expect(running, `${kind}, ${attempts} attempts`).resolves.toBeUndefined();
    }
  }
  const view = encoded(store, { key: 'text', value: 'text' });
  await view.putMany(Array.from({ length: 200 }, (_, at) => [`text/${at}`, '']));
  await beside(
    () => view.put('text/0', '', QUICK),
    () =>
      view.transaction(async (tx) =>
        tx.put('sum', `${(await tx.entries({ prefix: 'text/' }).toArray()).length}`),
      ),
  );
});

describe.for([':memory:', 'a directory'])('in %s', (location) => {
  const openOne = (options?: OpenOptions): Promise<Database> =>
    opened(location === ':memory:' ? location : freshDirectory(), options);

  /** For each attempt, whether the event loop has run during its loop. */
  async function pausesOf(db: Database, signal?: AbortSignal, before?: () => void): Promise<boolean[]> {
    const rows = await rowsIn(db.store);
    const pauses: boolean[] = [];
    const body = async (joined: Joined): Promise<void> => {
      before?.();
      let hasPaused = false;
      realTime.soon(() => void (hasPaused = true));
      await walk(joined.values({ signal }));
      pauses.push(hasPaused);
      await joined.put({ id: -1 });
    };
    await beside(
      () => rows.put({ id: 0 }),
      () => rows.transaction(body),
    );
    return pauses;
  }

  test('a transaction keeps pausing if a reservation holds the writer back', async () => {
    expect(await pausesOf(await openOne())).toEqual([true, true, true]);
  });

  test('it stops once a reservation has expired', async () => {
    const db = await openOne();
    const expire = timersOf((delayMs) => delayMs > 1000 && delayMs <= 10_000);
    expect(await pausesOf(db, undefined, expire)).toEqual([true, true, true, false]);
  });

  test('it stops if its attempts are longer than any reservation', async () => {
    const db = await openOne();
    const { now } = realTime;
    let lateMs = 0;
    const clock = vi.spyOn(realTime, 'now').mockImplementation(() => now() + lateMs);
    onTestFinished(() => clock.mockRestore());
    expect(await pausesOf(db, undefined, () => void (lateMs += 12_000))).toEqual([true, true, false]);
  });

  test('it stops after the first attempt if it has a signal', async () => {
    expect(await pausesOf(await openOne(), new AbortController().signal)).toEqual([true, false]);
  });

  test('other reads pause while an attempt without pauses waits', async () => {
    const db = await openOne();
    const rows = await rowsIn(db.store);
    const turned = Promise.withResolvers<void>();
    const waiting = db.transaction(() => turned.promise, { attempts: 1 });
    realTime.soon(turned.resolve);
    expect(await Promise.race([waiting, walk(rows.values()).then(() => 'the loop')])).toBeUndefined();
    await waiting;
  });

  test('close waits beyond its grace period for a loop, but not for a transaction that waits', async () => {
    const db = await openOne();
    const rows = await rowsIn(db.store);
    const passGrace = timersOf((delayMs) => delayMs === 10_000);
    void db.transaction(() => new Promise(() => undefined));
    const looping = rows.transaction(async (joined) => {
      for await (const { id } of joined.values()) if (id % 100 === 0) realTime.soon(passGrace);
      await joined.put({ id: -1 });
    });
    const closing = db.close();
    await looping;
    await beside(
      async () => passGrace(),
      () => closing,
    );
  });

  test('a snapshot of a namespace is taken beside a writer', async () => {
    const [store, storage] = await namespaceIn(await openOne());
    const rows = await rowsIn(store);
    await beside(
      () => rows.put({ id: 0 }),
      () => storage.saveAll('snapshot'),
    );
  });

  if (location === ':memory:') return;

  test('it stops after the first attempt if a waiting write could time out', async () => {
    expect(await pausesOf(await openOne({ callTimeoutMs: 2 ** 30 }))).toEqual([true, false]);
  });
});

test.for(['the owner', 'a guest that takes over'])('the reads of %s do not time out', async (role) => {
  const directory = freshDirectory();
  const first = await opened(directory);
  await rowsIn(first.store);
  if (role === 'the owner') await first.close();
  const db = await opened(directory, { callTimeoutMs: 77_777 });
  const rows = await rowsIn(db.store, 0);
  // The ordered index has to catch up with these.
  await db.putMany(Array.from({ length: 5000 }, (_, key) => [key, 0]));
  const timeOut = timersOf((delayMs) => delayMs === 77_777);
  await first.close();
  const read = (): Promise<unknown[]> =>
    Promise.all([
      rows.count(),
      rows.page({ offset: COUNT - 1 }).then(({ keys }) => keys),
      rows.transaction((joined) => joined.count()),
    ]);
  // Until its engine is open, it does wait for an owner.
  const results = await beside(async () => isReadPaused() && timeOut(), read);
  expect(results).toEqual([COUNT, [COUNT - 1], COUNT]);
});

test('a write that has queued behind a refused commit does not spoil the next attempt', async () => {
  const rows = await rowsIn(await column('engine'));
  const writeSoon = async (): Promise<unknown> => {
    for (let microtask = 0; microtask < COUNT; microtask += 1) await Promise.resolve();
    return rows.put({ id: 0 }, QUICK);
  };
  const writes: Promise<unknown>[] = [];
  let attempts = 0;
  await rows.transaction(async (joined) => {
    await walk(joined.values());
    await joined.put({ id: -1 });
    if ((attempts += 1) === 1)
      writes.push(
        joined.outside(() => rows.put({ id: 0 }, QUICK)),
        joined.outside(() => writeSoon()),
      );
  });
  await Promise.all(writes);
  expect(attempts).toBe(2);
});

test('a server counts one state on both sides of its hidden keys', async () => {
  await using server = await served();
  const { engine } = server;
  const { store } = await opened(server.url);
  await engine.putMany(
    Array.from({ length: COUNT }, (_, at) => [`!${at}`, '']),
    { ttl: 1e9 },
  );
  await engine.putMany(
    Array.from({ length: 3 * COUNT }, (_, at) => [`gone/${at}`, '']),
    { expiresAt: 1 },
  );
  let moved = 0;
  const move = (): Promise<unknown> =>
    engine.commit(
      [
        { type: 'delete', key: `!${moved}` },
        { type: 'set', key: `~${moved++}`, value: '' },
      ],
      QUICK,
    );
  expect(await beside(move, async () => store.count())).toBe(COUNT);
});

async function rowsIn(store: KvStore, count = COUNT) {
  const rows = await collection(store, 'rows', {
    key: (row: Row) => row.id,
    indexes: { id: (row: Row) => row.id },
  });
  for (let from = 0; from < count; from += 200)
    await rows.putMany(Array.from({ length: 200 }, (_, at) => ({ id: from + at })));
  return rows;
}

async function walk(items: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of items);
}

/** Calls `write` in each turn of the event loop until `task` has ended, outside its asynchronous context. */
async function beside<Result>(write: () => Promise<unknown>, task: () => Promise<Result>): Promise<Result> {
  const writes: Promise<unknown>[] = [];
  let isOver = false;
  realTime.soon(function next() {
    if (isOver) return;
    writes.push(write());
    realTime.soon(next);
  });
  try {
    return await task();
  } finally {
    isOver = true;
    await Promise.all(writes);
  }
}

/** Returns a function that fires the pending timers of such delays, which never fire by themselves. */
function timersOf(isTaken: (delayMs: number) => boolean): () => void {
  const { later } = realTime;
  const pending = new Set<() => void>();
  const spy = vi.spyOn(realTime, 'later').mockImplementation((delayMs, task) => {
    if (!isTaken(delayMs)) return later(delayMs, task);
    pending.add(task);
    return () => void pending.delete(task);
  });
  onTestFinished(() => spy.mockRestore());
  return () => {
    for (const task of Array.from(pending)) if (pending.delete(task)) task();
  };
}

async function column(name: string): Promise<KvStore> {
  const resources = new Resources();
  const { store } = await STORES[name]!.open(`${freshDirectory()}/store`, resources.use);
  onTestFinished(() => resources.close());
  return store;
}

async function opened(location: string, options: OpenOptions = {}): Promise<Database> {
  const db = await open(location, location.startsWith('http') ? {} : { ...CONFIG, ...options });
  onTestFinished(() => db.close());
  return db;
}

async function namespaceIn({ store }: Database): Promise<[KvStore, StorageManager]> {
  const storage = await StorageManager.open({ store, snapshotDir: freshDirectory() });
  onTestFinished(() => storage.close());
  return [(await storage.createNamespace('limited', { maxKeys: 100_000 })).store, storage];
}
