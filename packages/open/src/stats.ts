/** Reduces the statistics of an engine or a server to those of a database. */
import type { BackupStats } from '@htkv/backup';
import type { ServerStats } from '@htkv/client';
import type { EngineStats, KvStore } from '@htkv/engine';
import { backupPortOf } from '@htkv/engine/internal';
import type { StoreHooks } from '@htkv/store/internal';

import type { BackupState, DatabaseStats } from './database.ts';

export async function statsOf(store: KvStore & StoreHooks): Promise<DatabaseStats> {
  const stats = (await store.stats!()) as EngineStats | ServerStats;
  const { size: keys, logBytes, residentBytes } = stats;
  const { writes } = store.supports;
  if ('hitRate' in stats) {
    const { isWritable = true, damagedRegions = 0, backup } = stats;
    const sizes = { keys, storedBytes: logBytes, cachedBytes: residentBytes };
    return { ...sizes, isWritable: writes && isWritable, damagedRegions, backup };
  }
  return {
    keys,
    storedBytes: logBytes + stats.valueBytes,
    cachedBytes: residentBytes + stats.readCache.bytes,
    isWritable: writes && stats.readOnlyReason === undefined,
    damagedRegions: stats.damage?.findings.length ?? 0,
    backup: await backupStateOf(store),
  };
}

/** This process knows if its backup does not run anywhere. Without a backup of its own, it asks the owner. */
async function backupStateOf(store: KvStore): Promise<BackupState | undefined> {
  const port = backupPortOf(store);
  const response = await (port?.responder?.('stats') ?? port?.ask('stats', new AbortController().signal));
  if (response === undefined) return undefined;
  const { lagMs, lastSuccessAt, failure } = (response as { readonly stats: BackupStats }).stats;
  return { lagMs, lastSuccessAt, failure: failure && (failure.code ?? 'INTERNAL_ERROR') };
}
