/** One backup for all handles of a store in a thread. */
import { hash } from 'node:crypto';
import { nodeEnvironment, type KvStore } from '@htkv/engine';
import { backupPortOf } from '@htkv/engine/internal';
import { sharedSymbol } from '@htkv/store/internal';

import { backupFailure } from '../base/failure.ts';
import { openBucket } from '../bucket/open-bucket.ts';
import {
  checkBackupOptions,
  closeTimeoutOf,
  incomplete,
  reporterOf,
  type ClaimingBackup,
  type ContinuousBackupOptions,
} from '../ship/continuous-backup.ts';
import { flushWithin } from '../ship/flush-within.ts';
import { decodeOptions } from '../ship/handed-options.ts';
import { startRelay } from '../ship/relayed-backup.ts';
import { awaitFirstUpload } from './first-upload.ts';
import { shipAtExit } from './ship-at-exit.ts';

/** Other bundles of this version use it too. */
interface Shared {
  readonly backup: Promise<ClaimingBackup>;
  /** The location, and a digest of the key. */
  readonly target: readonly unknown[];
  handles: number;
  closing?: Promise<void>;
  cancelAtExit?: () => void;
}

const REGISTRY: unique symbol = sharedSymbol('backups') as never;

/**
 * Starts the backup of a shared store, or joins the one that runs. Resolves with a function that ships all writes so far, and ends the
 * backup if no other handle uses it.
 */
export async function joinBackup(
  store: KvStore,
  options: ContinuousBackupOptions,
): Promise<() => Promise<void>> {
  checkBackupOptions(options);
  const all = ((globalThis as { [REGISTRY]?: WeakMap<KvStore, Shared> })[REGISTRY] ??= new WeakMap());
  const bucket = await openBucket(options.to, options);
  bucket.close();
  const target = [bucket.id ?? options.to, hash('sha256', bucket.keys[0] ?? '')];
  while (all.get(store)?.closing !== undefined) await all.get(store)?.closing?.catch(() => undefined);
  const start = (): Promise<ClaimingBackup> =>
    startAndReport(store, options).catch((error: unknown) => {
      all.delete(store);
      throw error;
    });
  const shared: Shared = all.get(store) ?? { backup: start(), target, handles: 0 };
  all.set(store, shared);
  if (target.some((part, index) => part !== shared.target[index]))
    throw backupFailure(
      'BACKUP_RUNNING',
      'another handle backs this store up to another location or with another key; give all handles the same backup option',
    );
  shared.handles += 1;
  const backup = await shared.backup;
  const cancelAtExit = (shared.cancelAtExit ??= shipAtExit(backup, options));
  return async () => {
    // The handle counts until its flush has ended, so that no other closes the backup meanwhile.
    const failure =
      shared.handles > 1
        ? await flushWithin(() => backup.flush(), closeTimeoutOf({}), nodeEnvironment())
        : undefined;
    shared.handles -= 1;
    if (shared.handles === 0) {
      cancelAtExit();
      return (shared.closing = backup.close().finally(() => all.delete(store)));
    }
    if (failure !== undefined) throw incomplete(failure);
  };
}

/** As {@link joinBackup}, with the options that a guest has handed over. */
export async function joinHandedBackup(store: KvStore, options: string): Promise<() => Promise<void>> {
  return joinBackup(store, await decodeOptions(options));
}

async function startAndReport(store: KvStore, options: ContinuousBackupOptions): Promise<ClaimingBackup> {
  const backup = await startRelay(backupPortOf(store)!, options);
  await backup.requireShipper();
  const unprotected = await awaitFirstUpload(backup);
  if (unprotected !== undefined) reporterOf(options.onFailure, nodeEnvironment())(unprotected);
  return backup;
}
