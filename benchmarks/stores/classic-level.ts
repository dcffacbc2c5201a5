/**
 * LevelDB in classic-level, with a large cache and write buffer. Gets are `getSync`. Writes go into a chained batch, which
 * is written while the next one is filled.
 */
import { ClassicLevel } from 'classic-level';

import { cacheBytes, type Data, type Encoding, type EngineOptions, type Store } from './store.ts';
import { Uncommitted } from './uncommitted.ts';

const WRITE_BUFFER_BYTES = 64 * 2 ** 20;
/** Enough for the longest scan to be read in one call. */
const SCAN_BYTES = 64 * 2 ** 10;

export async function open(
  directory: string,
  encoding: Encoding,
  options: EngineOptions = {},
): Promise<Store> {
  const format = encoding === 'text' ? 'utf8' : 'buffer';
  const database = new ClassicLevel<Data, Data>(directory, {
    keyEncoding: format,
    valueEncoding: format,
    cacheSize: cacheBytes(options),
    writeBufferSize: Math.min(WRITE_BUFFER_BYTES, cacheBytes(options) / 2),
  });
  await database.open();
  let batch = database.batch();
  let writing: Promise<void> | undefined;
  const uncommitted = new Uncommitted();
  let lastPut: readonly [Data, Data] | undefined;
  let lastTaken: Data | undefined;

  async function startWriting(sync = false): Promise<void> {
    await writing;
    if (batch.length === 0) return;
    writing = batch.write({ sync });
    batch = database.batch();
    uncommitted.forgetAfter(writing);
  }

  async function write(sync = false): Promise<void> {
    await startWriting(sync);
    await writing;
  }

  return {
    prepare: async (access) => uncommitted.reset(access),
    async commit(work) {
      await work();
      await startWriting();
    },
    async sync() {
      // An empty batch syncs nothing, so the last put is repeated.
      if (lastPut !== undefined) batch.put(...lastPut);
      await write(true);
      lastPut = undefined;
    },
    get: (key) => uncommitted.get(key) ?? database.getSync(key),
    put(key, value) {
      batch.put(key, value);
      lastPut = [key, value];
      uncommitted.set(key, value);
    },
    async scan(gte, limit, visit) {
      await write();
      const entries = await database.iterator({ gte, limit, highWaterMarkBytes: SCAN_BYTES }).all();
      for (const [key, value] of entries) visit(key, value);
    },
    async takeFirst(from, lt, visit) {
      // Starting after the last job skips its tombstones. Unwritten jobs sort last, so they matter only if none is found.
      const range = { ...(lastTaken === undefined ? { gte: from } : { gt: lastTaken }), lt, limit: 1 };
      let [entry] = await database.iterator(range).all();
      if (entry === undefined) [entry] = await write().then(() => database.iterator(range).all());
      if (entry === undefined) return;
      visit(...entry);
      lastTaken = entry[0];
      batch.del(lastTaken);
    },
    writeBatch(entries) {
      for (const [key, value] of entries) batch.put(key, value);
      return write(true);
    },
    close: () => database.close(),
  };
}
