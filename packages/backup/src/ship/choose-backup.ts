/** Which kind of backup a store gets. */
import type { KvStore } from '@htkv/engine';
import { backupPortOf, isEngine } from '@htkv/engine/internal';
import { ArgumentTypeError } from '@htkv/state/internal';
import { hasMembers, isShardSet, type EngineOwner, type OffloadingStore } from '@htkv/store/internal';

import { useBundledS3 } from '../base/bundled-s3.ts';
import {
  startBackup,
  unsupported,
  type ContinuousBackup,
  type ContinuousBackupOptions,
} from './continuous-backup.ts';
import { startRelay } from './relayed-backup.ts';

/**
 * Starts a continuous backup of an engine, a shared store, a cluster node, or a cold tier over one of them.
 * If several processes call it for one store, one ships at a time. Resolves once the bucket is checked; the
 * first snapshot is uploaded in the background. Rejects with `BACKUP_IN_USE`, `BACKUP_UNRELATED`, `BACKUP_WRONG_KEY`,
 * `BACKUP_UNSUPPORTED`, `BACKUP_RUNNING` or a `TIERING_*` code. A cluster node, or a store that was backed up
 * before, starts even if the bucket is unavailable.
 */
export async function continuousBackup(
  store: KvStore,
  options: ContinuousBackupOptions,
): Promise<ContinuousBackup> {
  if (hasMembers<EngineOwner>(store, 'engines'))
    throw unsupported(
      'a StorageManager or its folder of stores; keep the namespaces in one store, and back that up',
    );
  if (!hasMembers<KvStore>(store, 'commit')) throw new ArgumentTypeError('continuousBackup requires a store');
  useBundledS3();
  if (isEngine(store)) return startBackup(store, options);
  const port = backupPortOf(store);
  if (port !== undefined) return startRelay(port, options);
  if (hasMembers<OffloadingStore>(store, 'below')) return continuousBackup(store.below, options);
  if (isShardSet(store)) throw unsupported('shards');
  throw unsupported(
    "a view, a namespace, an HttpStore or PostgreSQL; back up the underlying store, set BACKUP_URL on the server, or use PostgreSQL's own backups",
  );
}
