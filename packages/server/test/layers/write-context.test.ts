/** Proves that the context of a write reaches the reservations through every layer, and applies to no other write. */
import { acquireLock } from '@htkv/coordination';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { ShardedStore } from '@htkv/sharding';
import { BaseStore, prefixed, type KvStore } from '@htkv/store';
import { backendOf, realTime, Reservations, type UsedKeys } from '@htkv/store/internal';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

import { handlesAt } from '../locations.ts';

/** A program's own store, which knows nothing of contexts. */
class Wrapper extends BaseStore {
  readonly supports: KvStore['supports'];
  readonly getEntry: KvStore['getEntry'];
  readonly fullEntries: KvStore['fullEntries'];
  readonly watch: KvStore['watch'];
  readonly commit: KvStore['commit'];

  constructor(store: KvStore) {
    super();
    this.supports = store.supports;
    this.getEntry = store.getEntry.bind(store);
    this.fullEntries = store.fullEntries.bind(store);
    this.watch = store.watch.bind(store);
    this.commit = async (commands, options) => {
      await realTime.nextTurn();
      return store.commit(commands, { ...options });
    };
  }

  async close(): Promise<void> {}
}

const LAYERS: Readonly<Record<string, (store: KvStore) => KvStore | Promise<KvStore>>> = {
  'a handle': (store) => store,
  'a view': (store) => prefixed(store, 'app/'),
  'a wrapper that waits': (store) => new Wrapper(store),
  'a namespace': async (store) => (await (await StorageManager.open({ store })).createNamespace('app')).store,
  shards: (store) => ShardedStore.open([prefixed(store, 'shard/')]),
};

const EVERYTHING = { commands: [], ranges: [{}, { system: true }] } as const;

/** Resolves with the owner's table. The reservation does not expire. */
async function reserve(owner: KvStore, id: string, used: UsedKeys): Promise<Reservations> {
  const table = backendOf(owner).local()!.reservations!;
  await table.reserve({ id, used, durationMs: 2 ** 30, within: [] });
  onTestFinished(() => table.release(id));
  return table;
}

async function lockWithoutWaiting(store: KvStore, table: Reservations): Promise<void> {
  let isReleased = false;
  const locking = acquireLock(store, 'job')
    .then((lock) => lock.release())
    .finally(() => (isReleased = true));
  await until(() => isReleased || table.hasHeldWrites);
  expect(table.hasHeldWrites).toBe(false);
  await locking;
}

describe.for(['the owner', 'a guest'] as const)('in %s', (location) => {
  test.for(Object.keys(LAYERS))(
    'a lock in %s waits for no reservation, and another write does',
    async (name) => {
      const [db, other] = await handlesAt(location);
      const store = await LAYERS[name]!(db.store);
      await store.put('first', '');
      const table = await reserve((location === 'the owner' ? db : other).store, 'all', EVERYTHING);
      await lockWithoutWaiting(store, table);
      const ordinary = store.put('other', '');
      await until(() => table.hasHeldWrites);
      expect(await store.has('other')).toBe(false);
      table.release('all');
      expect(await ordinary).toBe('applied');
    },
  );
});

test('an engine delays the result of a put, and not that of a lock', async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 22 });
  const delay = vi.spyOn(Reservations.prototype, 'delay');
  await engine.put('first', '');
  const table = delay.mock.contexts[0] as Reservations;
  delay.mockRestore();
  await table.reserve({ id: 'all', used: EVERYTHING, durationMs: 2 ** 30, within: [] });
  await lockWithoutWaiting(engine, table);
  const ordinary = engine.put('other', '');
  expect(table.hasHeldWrites).toBe(true);
  table.release('all');
  expect(await ordinary).toBe('applied');
});

test('the writes of the callback of an update that has waited still wait', async () => {
  const [db] = await handlesAt('memory');
  await db.put('key', 0);
  const other = new TextEncoder().encode('other');
  const table = await reserve(db.store, 'all', EVERYTHING);
  await reserve(db.store, 'other', { commands: [], conditions: [{ key: other }] });
  let inner: Promise<unknown> | undefined;
  const update = db.update('key', () => {
    inner = db.store.put(other, '');
    return 1;
  });
  table.release('all');
  await update;
  expect(await db.store.has(other)).toBe(false);
  table.release('other');
  expect(await inner).toBe('applied');
});
