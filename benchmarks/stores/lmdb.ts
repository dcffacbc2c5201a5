/**
 * lmdb-js. Plain puts go to its writer thread, and only the last one is awaited; ranges see them only inside
 * `transaction()`. Its cache and its writable map are each used for the workloads that they speed up.
 */
import { open as openEnvironment, type RootDatabase } from 'lmdb';

import type { Access, Data, Encoding, EngineOptions, Store } from './store.ts';
import { Uncommitted } from './uncommitted.ts';

const CACHE = { cacheSize: 1_000_000, validated: false };

export async function open(
  path: string,
  encoding: Encoding,
  { isMemoryLimited = false }: EngineOptions = {},
): Promise<Store> {
  const isText = encoding === 'text';
  const options = isText
    ? ({ name: 'data', encoding: 'string' } as const)
    : ({ name: 'data', encoding: 'binary', keyEncoding: 'binary' } as const);
  let useWritemap = !isMemoryLimited;
  const flags = { noMemInit: true, noReadAhead: isMemoryLimited };
  const openRoot = (): RootDatabase => openEnvironment({ path, useWritemap, ...flags });
  let root = openRoot();
  let database = root.openDB<Data, Data>(options);
  // The cache is not enough: it can evict a string whose put is not committed, and a get then returns the old one.
  const uncommitted = new Uncommitted();
  let access: Access = 'plain';
  let lastWrite: Promise<unknown> | undefined;

  async function flushed(write: Promise<unknown> | undefined): Promise<void> {
    // With overlapping sync, its default, a write resolves before it is on disk.
    await write;
    await root.flushed;
  }

  return {
    async prepare(next) {
      uncommitted.reset(next);
      if (next === access) return;
      access = next;
      // A writable map makes large commits cheaper, and small ones dearer.
      if (useWritemap === (access === 'ranges' || access === 'durable')) {
        await root.close();
        useWritemap = !useWritemap;
        root = openRoot();
      }
      database = root.openDB<Data, Data>({ ...options, cache: access === 'mostlyGets' && CACHE });
    },
    async commit(work) {
      const earlier = lastWrite;
      await (access === 'ranges' ? database.transaction(work) : work());
      uncommitted.forgetAfter(lastWrite);
      // Its queue of writes has no limit.
      if (isMemoryLimited) await earlier;
    },
    sync: () => flushed(lastWrite),
    get: isText ? (key) => uncommitted.get(key) ?? database.get(key) : (key) => database.getBinary(key),
    borrow: (key) => database.getBinaryFast(key),
    put(key, value) {
      lastWrite = database.put(key, value);
      uncommitted.set(key, value);
    },
    scan(start, limit, visit): undefined {
      for (const { key, value } of database.getRange({ start, limit })) visit(key, value);
    },
    takeFirst(start, end, visit): undefined {
      for (const { key, value } of database.getRange({ start, end, limit: 1 })) {
        visit(key, value);
        lastWrite = database.remove(key);
      }
    },
    writeBatch: (entries) =>
      flushed(
        database.batch(() => {
          for (const [key, value] of entries) void database.put(key, value);
        }),
      ),
    writeEach: (entries) => flushed(Promise.all(entries.map(([key, value]) => database.put(key, value)))),
    close: () => root.close(),
  };
}
