/** The stores of the table `contention`, with counters and without a sync for each write. */
import { join } from 'node:path';

export interface Counters {
  /** Adds one by the store's fastest way to read, change and write a value atomically. */
  update(key: string): unknown;
  /** Adds one in a transaction. `pause` is awaited between its read and its write. */
  transact(key: string, pause?: () => Promise<void>): unknown;
  /** Replaces `transact` when thousands start at once. */
  transactInBurst?(key: string): unknown;
  get(key: string): number | undefined | Promise<number | undefined>;
  close(): unknown;
}

/** A process loads only the store that it measures. */
export const COUNTER_STORES: Readonly<Record<string, (directory: string) => Promise<Counters>>> = {
  async htkv(directory) {
    const database = await (await import('@htkv/open')).open(directory, { durability: 'os' });
    return {
      update: (key) => database.update<number>(key, (count = 0) => count + 1),
      transact: (key, pause) =>
        database.transaction(async (tx) => {
          const count = (await tx.get<number>(key)) ?? 0;
          if (pause !== undefined) await pause();
          await tx.put(key, count + 1);
        }),
      get: (key) => database.get<number>(key),
      close: () => database.close(),
    };
  },

  async lmdb(path) {
    const options = { path, overlappingSync: false, noSync: true, useWritemap: true };
    const root = (await import('lmdb')).open<number, string>(options);
    const add = (key: string): void => root.putSync(key, (root.get(key) ?? 0) + 1);
    return {
      ...withLock({
        add: (key) => root.transactionSync(() => add(key)),
        get: (key) => root.get(key),
        close: () => root.close(),
      }),
      // These callbacks share a batch, which pays only for many.
      transactInBurst: (key) => root.transaction(() => add(key)),
    };
  },

  async SQLite(directory) {
    const { default: Database } = await import('better-sqlite3');
    const database = new Database(join(directory, 'data.sqlite'));
    database.exec(`
      pragma locking_mode = exclusive;
      pragma journal_mode = wal;
      pragma synchronous = normal;
      create table counters (key text primary key, count integer) without rowid;
    `);
    const select = database.prepare<[string], number>('select count from counters where key = ?').pluck();
    const upsert = database.prepare(
      'insert into counters values (?, ?) on conflict do update set count = excluded.count',
    );
    const add = database.transaction((key: string) => upsert.run(key, (select.get(key) ?? 0) + 1));
    return withLock({ add, get: (key) => select.get(key), close: () => database.close() });
  },
};

/** A peer has one writer, and a transaction that paused would stop all others. Its users take a lock of their own instead. */
function withLock({
  add,
  get,
  close,
}: Pick<Counters, 'get' | 'close'> & { add: Counters['update'] }): Counters {
  let last: Promise<unknown> = Promise.resolve();
  return {
    update: add,
    transact: (key, pause) =>
      pause === undefined ? add(key) : (last = last.then(pause).then(() => add(key))),
    get,
    close,
  };
}
