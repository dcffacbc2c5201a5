/**
 * The statistics of the engines that hold a served store's keys. This is the only caller of the store's `stats()`, because the
 * name says nothing about the result: an engine returns its statistics, a shared store a promise of them, and an HTTP client or
 * an application's own store something else.
 */
import type { ServedStore } from './served-store.ts';
import type { EngineStats, KvStore } from '@htkv/engine';
import { enginesBelow, isEngine } from '@htkv/engine/internal';
import { hasMembers, isPrefixedView, storesBelow } from '@htkv/store/internal';

export interface StoreEngines {
  /** `'one'` or `'several'` if these engines hold exactly the store's keys, so that their sizes are those of the store. */
  readonly extent: 'one' | 'several' | 'other';
  /** One item per engine. Empty if none can be reached. */
  stats(): Promise<EngineStats[]>;
  /** Only for a store in PostgreSQL, which has no engine. */
  readonly tables?: () => Promise<TableStats>;
}

/** A part of `PostgresStats`. */
export interface TableStats {
  readonly size: number;
  readonly tableBytes: number;
}

/** Calls `stats()` once to see what it returns. */
export async function storeEngines(store: KvStore): Promise<StoreEngines> {
  const first = await anyStats(store).catch(() => undefined);
  if (asEngines(first).length > 0)
    return { extent: 'one', stats: async () => asEngines(await anyStats(store)) };
  if (hasMembers<TableStats>(first, 'size', 'tableBytes'))
    return { extent: 'other', stats: async () => [], tables: () => anyStats(store) as Promise<TableStats> };
  return { extent: isMadeOfEngines(store) ? 'several' : 'other', stats: async () => statsBelow(store) };
}

/** Covers only the engines in this process. */
export function statsBelow(layer: object): EngineStats[] {
  return enginesBelow(layer).map((engine) => engine.stats());
}

function isMadeOfEngines(store: KvStore): boolean {
  const below = storesBelow(store);
  return isEngine(store) || (!isPrefixedView(store) && below.length > 0 && below.every(isMadeOfEngines));
}

function asEngines(stats: unknown): EngineStats[] {
  return hasMembers<EngineStats>(stats, 'logBytes', 'segments', 'scrub') ? [stats] : [];
}

async function anyStats(store: ServedStore): Promise<unknown> {
  return store.stats?.();
}
