/**
 * lmdb-js. Plain puts go to its writer thread, and only the last one is awaited. Skewed gets use its cache, which also
 * shows them the puts that are not committed yet. Ranges see those only inside `transaction()`.
 */
import { open as openEnvironment } from 'lmdb';

import type { Access, Data, Encoding, Store } from './store.ts';
import { Uncommitted } from './uncommitted.ts';

export async function open(path: string, encoding: Encoding): Promise<Store> {
  const isText = encoding === 'text';
  const root = openEnvironment({ path, noMemInit: true, useWritemap: !!process.env.WM });
  const options = isText
    ? ({ name: 'data', encoding: 'string' } as const)
    : ({ name: 'data', encoding: 'binary', keyEncoding: 'binary' } as const);
  const plain = root.openDB<Data, Data>(options);
  const cached = root.openDB<Data, Data>({
    ...options,
    cache: process.env.CS ? { cacheSize: +process.env.CS } : !process.env.NOC,
  });
  const uncommitted = new Uncommitted();
  let database = plain;
  let access: Access = 'plain';
  let lastWrite: Promise<unknown> | undefined;

  async function flushed(write: Promise<unknown> | undefined): Promise<void> {
    // With overlapping sync, its default, a write resolves before it is on disk.
    await write;
    await root.flushed;
  }

  return {
    prepare(next) {
      access = next;
      if (process.env.TX && access === 'skewed') access = 'ranges';
      database = access === 'skewed' ? cached : plain;
    },
    async commit(work) {
      await (access === 'ranges' ? database.transaction(work) : work());
      uncommitted.forgetAfter(lastWrite);
    },
    sync: () => flushed(lastWrite),
    get: isText
      ? (key) => (access === 'skewed' ? uncommitted.get(key) : undefined) ?? database.get(key)
      : (key) => database.getBinary(key),
    borrow: (key) => database.getBinaryFast(key),
    put(key, value) {
      lastWrite = database.put(key, value);
      if (access === 'skewed') uncommitted.set(key, value);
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
