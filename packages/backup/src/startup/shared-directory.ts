/** Lets one of several processes that start together create or restore the store of a directory, while the others wait. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeEnvironment, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { makeDirectory, parseStoreFileName, ShippingPort, UNFINISHED_FILE_NAME } from '@htkv/engine/internal';
import { CodedError, errorCode } from '@htkv/state';
import { realTime, reasonOf } from '@htkv/store/internal';

import { backupFailure, objectDamaged } from '../base/failure.ts';
import { prepareLocation } from '../bucket/prepare-location.ts';
import { clockWarnings } from '../restore/restore-run.ts';
import { checkBackupOptions, reporterOf, type ContinuousBackupOptions } from '../ship/continuous-backup.ts';
import { hasOwnTimeline } from '../ship/progress-record.ts';
import { openOrRestore, type Opener } from './open-or-restore.ts';

/** Stores ignore names that begin with a dot. */
const LOCK_FOLDER = '.starting';
const PAUSE_MS = 50;
/** A restore may take any time, so its process rewrites this file. Without that sign of life, the others give up. */
const HEARTBEAT_FILE = 'heartbeat';
const HEARTBEAT_MS = 1000;
const PATIENCE_MS = 30_000;

export async function openSharedDirectory<Store extends KvStore>(
  { dataDir, maxLogSize }: { readonly dataDir: string; readonly maxLogSize?: number | undefined },
  backup: ContinuousBackupOptions,
  open: Opener<Store>['open'],
): Promise<Store> {
  checkBackupOptions(backup);
  await prepareLocation(backup.to, backup, dataDir).catch(async (error: unknown) => {
    // The running backup reports it. At a first start, the location may just be wrong.
    if (errorCode(error) !== 'TIERING_BUCKET_MISSING' || !(await wasBackedUp(dataDir))) throw error;
  });
  const lock = await lockStart(dataDir);
  const { to: from, s3, masterKey, onFailure } = backup;
  const { warn, systemTime } = nodeEnvironment();
  const report = reporterOf(onFailure, nodeEnvironment());
  const onRestore: Opener<Store>['onRestore'] = (restored) => {
    if (restored === undefined) {
      warn?.(
        `the backup location has nothing to restore, so ${dataDir} starts as an empty store. Unless this is its first start, check the location in the backup option`,
        'BACKUP_NOT_FOUND',
      );
      return;
    }
    for (const message of clockWarnings(+restored.at, systemTime()))
      report(backupFailure('BACKUP_OUT_OF_RANGE', message));
    for (const name of restored.damaged)
      report(objectDamaged(name, 'it could not be read, so the restore used an older snapshot instead'));
  };
  const stopHeartbeat = realTime.every(
    HEARTBEAT_MS,
    () => void writeFile(join(dataDir, LOCK_FOLDER, HEARTBEAT_FILE), '.').catch(() => undefined),
  );
  try {
    return await openOrRestore({ from, s3, masterKey, dataDir, maxLogSize }, { open, onRestore });
  } finally {
    stopHeartbeat();
    lock?.release();
  }
}

/** Whether a backup has run in this directory. */
async function wasBackedUp(dataDir: string): Promise<boolean> {
  if (!hasStore(dataDir)) return false;
  const engine = await SingleNodeEngine.open({ dataDir, readOnly: true });
  try {
    return hasOwnTimeline(new ShippingPort(engine));
  } finally {
    await engine.close();
  }
}

/** An existing store, which has its own lock, also opens without this one, as on a full disk. */
async function lockStart(dataDir: string): Promise<{ release(): void } | undefined> {
  const folder = join(dataDir, LOCK_FOLDER);
  let lastBeat: number | undefined;
  for (let aliveAt = realTime.now(); ; await realTime.sleep(PAUSE_MS)) {
    try {
      nodeEnvironment().fileSystem.makeDirectory(dataDir);
      makeDirectory(folder);
      return nodeEnvironment().fileSystem.lock(folder);
    } catch (cause) {
      const isLocked = errorCode(cause) === 'STORAGE_LOCKED';
      const beat = isLocked ? statSync(join(folder, HEARTBEAT_FILE), { throwIfNoEntry: false })?.mtimeMs : 0;
      if (beat !== lastBeat) [lastBeat, aliveAt] = [beat, realTime.now()];
      if (isLocked && realTime.now() - aliveAt < PATIENCE_MS) continue;
      if (hasStore(dataDir)) return undefined;
      if (isLocked) throw cause;
      const code = errorCode(cause);
      const reason =
        code === 'EEXIST' || code === 'ENOTDIR'
          ? `the path, or a part of it, is a file (${code}); a store needs a directory`
          : reasonOf(cause);
      throw new CodedError('STORAGE_IO', `cannot create a store in ${dataDir}: ${reason}`, {
        cause,
      });
    }
  }
}

function hasStore(dataDir: string): boolean {
  try {
    const hasManifest = readdirSync(dataDir).some((name) => parseStoreFileName(name).kind === 'manifest');
    return hasManifest && !existsSync(join(dataDir, UNFINISHED_FILE_NAME));
  } catch {
    return false;
  }
}
