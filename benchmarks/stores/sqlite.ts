/**
 * SQLite in better-sqlite3: a write-ahead log, a table without row ids, prepared statements, a large cache, mapped reads,
 * an exclusive lock, and one transaction for all operations of a commit interval, or for all writes of a load.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

import Database from 'better-sqlite3';

import { cacheBytes, type Data, type Encoding, type EngineOptions, type Entry, type Store } from './store.ts';

const PAGE_BYTES = 4096;

export async function open(
  directory: string,
  encoding: Encoding,
  options: EngineOptions = {},
): Promise<Store> {
  mkdirSync(directory, { recursive: true });
  const database = new Database(join(directory, 'data.sqlite'));
  const type = encoding === 'text' ? 'text' : 'blob';
  database.exec(`
    pragma locking_mode = exclusive;
    pragma journal_mode = wal;
    pragma cache_size = ${cacheBytes(options) / PAGE_BYTES};
    pragma wal_autocheckpoint = ${cacheBytes(options) / PAGE_BYTES};
    pragma mmap_size = ${options.isMemoryLimited === true ? 0 : 2 ** 31};
    create table if not exists data (key ${type} primary key, value ${type}) without rowid;
  `);
  const select = <Row>(sql: string): Database.Statement<unknown[], Row> => database.prepare(`select ${sql}`);
  const get = select<Data>('value from data where key = ?').pluck();
  // A bare parameter as the limit makes SQLite prepare the statement again for each value.
  const scan = select<Entry>('key, value from data where key >= ? order by key limit ? + 0').raw();
  const first = select<Entry>('key, value from data where key >= ? and key < ? order by key limit 1').raw();
  const put = database.prepare(
    'insert into data values (?, ?) on conflict do update set value = excluded.value',
  );
  const remove = database.prepare('delete from data where key = ?');
  const putAll = database.transaction((entries: readonly Entry[]) => {
    for (const [key, value] of entries) put.run(key, value);
  });
  let isBulk = false;

  return {
    async prepare(access) {
      isBulk = access === 'plain' && options.isMemoryLimited !== true;
      database.pragma(`synchronous = ${access === 'durable' ? 'full' : 'normal'}`);
    },
    async commit(work) {
      if (!database.inTransaction) database.exec('begin');
      await work();
      if (!isBulk) database.exec('commit');
    },
    async sync() {
      if (database.inTransaction) database.exec('commit');
      // With `synchronous = normal`, only a checkpoint syncs the log.
      database.pragma('wal_checkpoint(passive)');
    },
    get: (key) => get.get(key),
    put: (key, value) => void put.run(key, value),
    scan(from, limit, visit): undefined {
      for (const [key, value] of scan.all(from, limit)) visit(key, value);
    },
    takeFirst(from, end, visit): undefined {
      const entry = first.get(from, end);
      if (entry === undefined) return;
      visit(...entry);
      remove.run(entry[0]);
    },
    writeBatch: async (entries) => putAll(entries),
    close: async () => void database.close(),
  };
}
