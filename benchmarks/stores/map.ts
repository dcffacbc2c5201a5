/** A `Map`, which has no files and no order. It shows the stalls that Node itself has with so much data. */
import { mkdirSync } from 'node:fs';

import type { Data, Store } from './store.ts';

const maps = new Map<string, Map<Data, Data>>();

export async function open(directory: string): Promise<Store> {
  // The directory stands for the data: without it, the store is a new one.
  if (mkdirSync(directory, { recursive: true }) !== undefined) maps.set(directory, new Map());
  const map = maps.get(directory)!;
  const unsupported = (): never => {
    throw new Error('a Map has no order, and nothing in it is durable');
  };
  return {
    commit: async (work) => work(),
    sync: async () => undefined,
    get: (key) => map.get(key),
    put: (key, value) => void map.set(key, value),
    scan: () => undefined,
    takeFirst: unsupported,
    writeBatch: unsupported,
    close: async () => undefined,
  };
}
