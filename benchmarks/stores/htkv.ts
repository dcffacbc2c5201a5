/** This store, through its public API and with its defaults, unless a table says otherwise. */
import { encoded, SingleNodeEngine } from '@htkv/engine';

import type { Encoding, EngineOptions, Store } from './store.ts';

/** The peers also commit only every 25 ms. */
export const LEVEL = { durability: 'memory' } as const;
const DURABLE = { durability: 'disk' } as const;

export async function open(
  dataDir: string,
  encoding: Encoding,
  { historyMs, memoryBudget }: EngineOptions = {},
): Promise<Store> {
  return storeOf(await SingleNodeEngine.open({ ...LEVEL, dataDir, historyMs, memoryBudget }), encoding);
}

/** Requires an engine that was opened with {@link LEVEL}. */
export function storeOf(engine: SingleNodeEngine, encoding: Encoding): Store {
  const texts = encoded(engine, { key: 'text', value: 'text' });
  const borrowed = new Uint8Array(1024);
  return {
    // The engine commits by itself, every `fsyncIntervalMs`.
    commit: async (work) => work(),
    async sync() {
      // The next range adds new keys to the ordered index. Force that here, since the peers have sorted
      // theirs by now.
      engine.count({ limit: 1 });
      await engine.flush();
    },
    async compact(reorder) {
      // Compaction sorts the segments only in a program that reads ranges.
      engine.count({ limit: 1 });
      const { isReordered } = await engine.runCompactionNow({ reorder });
      if (isReordered === false) throw new Error('reordering has stopped early; free disk space');
      // It would otherwise run in the background during the next workload.
      await engine.checkpoint();
    },
    get: encoding === 'text' ? (key) => engine.getString(key) : (key) => engine.get(key),
    borrow: (key) => (engine.getInto(key, borrowed) === undefined ? undefined : borrowed),
    put: (key, value) => void engine.putSync(key, value),
    scan(from, limit, visit): undefined {
      for (const [key, value] of texts.entries({ gte: from as string, limit }).toArray()) visit(key, value);
    },
    takeFirst(from, end, visit): undefined {
      for (const [key, value] of texts.entries({ gte: from, lt: end, limit: 1 }).toArray()) {
        visit(key, value);
        engine.deleteSync(key);
      }
    },
    writeBatch: (entries) => engine.putMany(entries, DURABLE),
    writeEach: (entries) => Promise.all(entries.map(([key, value]) => engine.put(key, value, DURABLE))),
    close: () => engine.close(),
  };
}
