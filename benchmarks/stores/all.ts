/** The stores that are compared, ours first. */
import type { OpenStore } from './store.ts';

/** A process loads only the store that it measures. */
export const STORES: Readonly<Record<string, () => Promise<{ readonly open: OpenStore }>>> = {
  htkv: () => import('./htkv.ts'),
  'htkv+256MiB': async () => {
    const { open } = await import('./htkv.ts');
    return { open: (directory, encoding) => open(directory, encoding, { memoryBudget: 256 * 2 ** 20 }) };
  },
  'htkv+backup': () => import('./htkv-with-backup.ts'),
  lmdb: () => import('./lmdb.ts'),
  'classic-level': () => import('./classic-level.ts'),
  SQLite: () => import('./sqlite.ts'),
  Map: () => import('./map.ts'),
};
