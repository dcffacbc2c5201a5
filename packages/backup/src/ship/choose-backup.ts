/** Which kind of backup a store gets. */
import type { KvStore } from '@htkv/engine';
import { backupPortOf, isEngine } from '@htkv/engine/internal';
import { ArgumentTypeError } from '@htkv/state';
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
 * Starts to ship the commits of an engine, a shared store, a node of a cluster, or a cold tier over one of them. Of the
 * processes of one store that call it, one ships at a time. Resolves once the bucket is checked; the first snapshot,
 * of that moment, is uploaded in the background. Rejects with `BACKUP_UNRELATED`, `BACKUP_WRONG_KEY`, `BACKUP_UNSUPPORTED`, `BACKUP_RUNNING`, and with
 * the errors of requests; but a node, or a store that was backed up before, starts also while its bucket is unavailable.
 */
export async function continuousBackup(
  store: KvStore,
  options: ContinuousBackupOptions,
): Promise<ContinuousBackup> {
  if (hasMembers<EngineOwner>(store, 'engines'))
    throw unsupported(
      'a StorageManager or its folder of stores: give it the one store that has the namespaces',
    );
  if (!hasMembers<KvStore>(store, 'commit')) throw new ArgumentTypeError('expected a store');
  useBundledS3();
  if (isEngine(store)) return startBackup(store, options);
  const port = backupPortOf(store);
  if (port !== undefined) return startRelay(port, options);
  if (hasMembers<OffloadingStore>(store, 'below')) return continuousBackup(store.below, options);
  if (isShardSet(store)) throw unsupported('shards');
  throw unsupported(
    'a view, a namespace, or the store of a server: give it the store below, or the server a BACKUP_URL',
  );
}
