/** The stores that are compared, ours first. */
import type { OpenStore } from './store.ts';

/** A process loads only the store that it measures. */
export const STORES: Readonly<Record<string, () => Promise<{ readonly open: OpenStore }>>> = {
  htkv: () => import('./htkv.ts'),
  lmdb: () => import('./lmdb.ts'),
  'classic-level': () => import('./classic-level.ts'),
  SQLite: () => import('./sqlite.ts'),
};
