/** Reduces the statistics of an engine, a server or PostgreSQL to those of a database. */
import type { BackupStats } from '@htkv/backup';
import type { ServerStats } from '@htkv/client';
import type { TaskList } from '@htkv/documents/internal';
import type { EngineStats } from '@htkv/engine';
import { askBackupStats } from '@htkv/engine/internal';
import type { PostgresStats } from '@htkv/postgres';

import type { BackupState, DatabaseStats } from './database.ts';
import type { HandleStore } from './handle-store.ts';

export async function statsOf(store: HandleStore, taskList: TaskList): Promise<DatabaseStats> {
  const stats = (await store.stats()) as EngineStats | ServerStats | PostgresStats;
  const { writes } = store.supports;
  if ('tableBytes' in stats) {
    const sizes = { keys: stats.size, storedBytes: stats.tableBytes, cachedBytes: 0 };
    const tasks = [...(await taskList.recent())];
    return { ...sizes, isWritable: writes && stats.isWritable, damagedRegions: 0, backup: undefined, tasks };
  }
  const { size: keys, logBytes, residentBytes } = stats;
  if ('hitRate' in stats) {
    const { isWritable = true, damagedRegions = 0, backup, tasks = [] } = stats;
    const sizes = { keys, storedBytes: logBytes, cachedBytes: residentBytes };
    return { ...sizes, isWritable: writes && isWritable, damagedRegions, backup, tasks };
  }
  const [backup, tasks] = await Promise.all([
    askBackupStats(store) as Promise<BackupStats | undefined>,
    taskList.recent(),
  ]);
  return {
    keys,
    storedBytes: logBytes + stats.valueBytes,
    cachedBytes: residentBytes + stats.readCache.bytes,
    isWritable: writes && stats.readOnlyReason === undefined,
    damagedRegions: stats.damage?.findings.length ?? 0,
    backup: backup && stateOf(backup),
    tasks: backup?.progress === undefined ? [...tasks] : [...tasks, { kind: 'backup', ...backup.progress }],
  };
}

function stateOf({ lagMs, lastSuccessAt, failure }: BackupStats): BackupState {
  return { lagMs, lastSuccessAt, failure: failure && (failure.code ?? 'INTERNAL_ERROR') };
}
