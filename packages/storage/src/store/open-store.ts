/**
 * Opens a store: turns a directory into a store that matches its log, or throws an error that says why not.
 *
 * 1. Foreign files cause a refusal before anything is changed; the lock excludes other writers.
 * 2. The newest valid manifest lists the segments; an empty directory gets its first manifest.
 * 3. The index is loaded from a checkpoint, or starts empty. From there on, segments are read in order, every
 *    group is verified, and the index is built (`recover-store.ts`).
 * 4. After an unclean stop, the end of the log is rewritten to a new segment. Unreferenced files are removed, once a
 *    manifest without them is known to be durable (`repair-files.ts`).
 *
 * An attempt that does not return a store fails, or names a {@link RetryReason}. Each reason changes the next attempt.
 */
import type { CodedError } from '@htkv/base';

import {
  corrupt,
  isDamage,
  isNoSpace,
  isNoSpaceFailure,
  isSystemFailure,
  storeExists,
  storeIncomplete,
  storeMissing,
  withToleranceAdvice,
  wrapFailure,
} from '../base/failure.ts';
import type { StartRunner } from '../commit/background-commit.ts';
import { recoverManifest } from '../damage/recover-manifest.ts';
import { FORMAT_MAJOR, formatUnsupported } from '../format/file-header.ts';
import { storeFileName } from '../format/file-names.ts';
import type { Manifest } from '../format/manifest.ts';
import type { FileSystem, Lock } from '../fs/file-system.ts';
import { hasCopiedLock } from '../fs/lock/node-lock-file.ts';
import { auditIndex } from '../log/audit.ts';
import { shortTail } from '../recovery/short-tail.ts';
import { bytesOfValues } from '../recovery/value-sizes.ts';
import {
  holdsNoStore,
  isSameScan,
  needsManifest,
  scanDirectory,
  type DirectoryScan,
} from '../segment/directory-scan.ts';
import { scanFinishedManifests, scanManifests } from '../segment/manifest-files.ts';
import { refuseStaleLog } from '../segment/stale-cache.ts';
import { Ballast } from '../space/ballast.ts';
import { NO_ARRAY } from '../threads/allocate.ts';
import { Field } from '../threads/store-fields.ts';
import { releaseMemory } from './close-store.ts';
import { LogStore, type OpenedStore } from './log-store.ts';
import { preparedContext } from './prepare-context.ts';
import { recoverStore, type Attempt, type ChosenManifest } from './recover-store.ts';
import { repairFiles } from './repair-files.ts';
import type { StoreContext } from './store-context.ts';
import type { StoreOptions } from './store-options.ts';

type RetryReason =
  /** A writer has replaced files while a read-only store was being opened. */
  | 'writerRaced'
  /** Short segments could not be merged. The store opens without that. */
  | 'mergeFailed'
  /** The repair needs the space of the ballast. */
  | 'deviceFull'
  /** `tolerateDamage` uses readers that get past damage; see `recovery/tolerated-damage.ts`. */
  | 'damage'
  /** Damage hides which writes are lost, so the store opens read-only. */
  | 'uncertain'
  /** The repair has removed segments to which the index points. */
  | 'indexOutdated';

/** The state of the loop in {@link openStore}. */
interface Opening {
  options: Attempt;
  /** Kept from one attempt to the next. */
  lock: Lock | undefined;
  readonly retries: RetryReason[];
  /** What the current attempt has found so far. */
  found: { scan?: DirectoryScan; manifest?: Manifest | undefined; isMerging?: boolean };
}

const RACES_MAX = 4;

/**
 * Opens or creates the store of a directory. Throws `STORAGE_NOT_FOUND`, `STORAGE_EXISTS`, `STORAGE_LOCKED`,
 * `STORAGE_FOREIGN_FILE`, `STORAGE_INCOMPLETE`, `STORAGE_CORRUPT`, `STORAGE_FORMAT_UNSUPPORTED`,
 * `STORAGE_STALE_CACHE`, `STORAGE_TOO_SMALL`, `STORAGE_NO_SPACE` or `STORAGE_IO`, and then releases what it had acquired. O(log).
 */
export function openStore(options: StoreOptions): LogStore {
  const opening: Opening = { options, lock: undefined, retries: [], found: {} };
  try {
    for (;;) {
      let result: LogStore | RetryReason;
      try {
        result = attempt(opening);
      } catch (error) {
        const failure = failureOf(error, options);
        result = reasonToRetry(failure, opening);
        if (result === 'damage') opening.options = { ...opening.options, refusal: failure as CodedError };
      }
      if (result instanceof LogStore) return result;
      if (result === 'uncertain') opening.options = { ...opening.options, readOnly: true };
      if (result === 'deviceFull') new Ballast(options.fileSystem, options.directory).cut(0);
      opening.retries.push(result);
      opening.found = {};
    }
  } catch (error) {
    opening.lock?.release();
    throw failureOf(error, options);
  }
}

function failureOf(error: unknown, { directory }: StoreOptions): unknown {
  return isSystemFailure(error) ? wrapFailure(directory, 'open', error) : error;
}

/** Throws the error for the caller if another attempt would not help. */
function reasonToRetry(failure: unknown, opening: Opening): RetryReason {
  const { options, lock, retries, found } = opening;
  if (lock === undefined && hasWriterRaced(opening)) return 'writerRaced';
  const isFull = isNoSpaceFailure(failure);
  if (found.isMerging === true && (isFull || isDamage(failure))) return 'mergeFailed';
  const hasBallast = lock !== undefined && found.scan?.hasBallast === true;
  if (isFull && hasBallast && !retries.includes('deviceFull')) return 'deviceFull';
  if (!isDamage(failure) || retries.includes('damage')) throw failure;
  if (options.tolerateDamage !== true) throw withToleranceAdvice(failure);
  return 'damage';
}

function hasWriterRaced({ options, retries, found: { scan, manifest } }: Opening): boolean {
  const races = retries.length - 1 - retries.findLastIndex((reason) => reason !== 'writerRaced');
  if (scan === undefined || races === RACES_MAX) return false;
  const again = scanDirectory(options.fileSystem, options.directory);
  return again === undefined || !isSameScan(scan, again) || isSuperseded(options, again, manifest);
}

/** Whether a newer manifest counts by now. A writer completes one in place, so no name in the directory shows it. */
function isSuperseded(options: StoreOptions, scan: DirectoryScan, manifest: Manifest | undefined): boolean {
  if (manifest === undefined) return false;
  const newer = scan.manifests.filter((generation) => generation > manifest.generation);
  try {
    return scanFinishedManifests(options.fileSystem, options.directory, newer).manifest !== undefined;
  } catch {
    // It was replaced since. The next attempt gets any other failure again.
    return true;
  }
}

/** Creates the directory if necessary, and takes its lock. */
function lockForWriting(options: Attempt): Lock {
  const { fileSystem, directory, createIfMissing } = options;
  const before = scanDirectory(fileSystem, directory);
  if (!createIfMissing && (before === undefined || holdsNoStore(before))) throw storeMissing(directory);
  if (before === undefined) fileSystem.makeDirectory(directory);
  else if (options.refusal === undefined) refuseRemains(fileSystem, directory, before);
  return takeLock(fileSystem, directory);
}

/** Space for the files with which a lock is taken over. */
const LOCK_BYTES = 16 * 1024;

/** The lock has files too: on a full device it gets their space from the ballast, a little at a time. */
function takeLock(fileSystem: FileSystem, directory: string): Lock {
  const ballast = new Ballast(fileSystem, directory);
  for (let bytes = LOCK_BYTES; ; bytes *= 4) {
    try {
      return fileSystem.lock(directory);
    } catch (error) {
      const held = isNoSpace(error) ? ballast.size() : 0;
      if (held === 0) throw error;
      ballast.cut(Math.max(0, held - bytes));
      if (ballast.size() === held) throw error;
    }
  }
}

/** Recovers the store, and repairs it unless it is read-only. */
function attempt(opening: Opening): LogStore | RetryReason {
  const { options, retries, found } = opening;
  const { fileSystem, directory, readOnly } = options;
  const lock = readOnly ? opening.lock : (opening.lock ??= lockForWriting(options));
  const scan = scanDirectory(fileSystem, directory);
  if (scan === undefined || (readOnly && holdsNoStore(scan))) throw storeMissing(directory);
  found.scan = scan;
  if (lock !== undefined) refuseStaleLog(fileSystem, directory, scan, lock.claim);
  const startedAt = options.monotonicTime();
  const chosen = chooseManifest(options, scan, lock);
  found.manifest = chosen.manifest;
  // A rebuilt manifest does not know for which size the store was made.
  const sized = chosen.tolerated?.stretch ? { ...options, maxLogSize: undefined } : options;
  const context = preparedContext(sized, scan, chosen.manifest, lock);
  let isOpen = false;
  try {
    const mergeable = readOnly || retries.length > 0 ? [] : shortTail(context, chosen.manifest);
    found.isMerging = mergeable.length > 0;
    const recovery = recoverStore(context, options, scan, { ...chosen, mergeable }, startedAt);
    const { report } = recovery;
    if (report.uncertainUpToVersion !== undefined && !readOnly) return 'uncertain';
    const startRunner = commitRunnerStart(options, context);
    const leave = (): void => lock?.release();
    const store = new LogStore({ context, report, startRunner, leave } satisfies OpenedStore);
    if (!readOnly && repairFiles(store, options, scan, recovery) === 'reopen') return 'indexOutdated';
    if (options.isAudited === true) auditIndex(context);
    if (retries.includes('deviceFull')) store.space.retake();
    context.control.set(Field.valueBytesOpened, bytesOfValues(fileSystem, directory, [...scan.values]));
    isOpen = true;
    return store;
  } finally {
    if (!isOpen) {
      context.segments.close();
      releaseMemory(context);
    }
  }
}

/**
 * Refuses a directory that has files of a store but no manifest, before the lock leaves anything there. The
 * second scan detects a writer that is creating the store at this moment.
 */
function refuseRemains(fileSystem: FileSystem, directory: string, scan: DirectoryScan): void {
  if (scan.manifests.length > 0) return;
  if (!needsManifest(scan) && !hasCopiedLock(fileSystem, directory)) return;
  const again = scanDirectory(fileSystem, directory);
  if (again !== undefined && isSameScan(scan, again)) throw noManifest(fileSystem, directory);
}

/** The error for a store without a readable manifest; `damaged` is the reason, if there is a file. */
function noManifest(fileSystem: FileSystem, directory: string, damaged?: CodedError): CodedError {
  const path = fileSystem.join(directory, storeFileName('manifest', 1));
  return (
    damaged ?? corrupt(path, 0, 'a manifest', 'no manifest file (the directory may be an incomplete copy)')
  );
}

function commitRunnerStart(
  { startCommitRunner, syncIntervalMs, directory }: StoreOptions,
  { memory, identity }: StoreContext,
): StartRunner | undefined {
  if (startCommitRunner === undefined) return undefined;
  const { pageLog2, name, claim } = identity;
  return (onDone) => {
    const { ring, pageTable, control } = memory;
    // Both indexes may move to other memory while the runner exists; it only uses the log.
    const nothing = new ArrayBuffer(0);
    const given = {
      ring,
      pageTable,
      control,
      index: NO_ARRAY,
      ordered: NO_ARRAY,
      indexTables: { first: nothing, second: nothing },
      cacheCells: nothing,
    };
    return startCommitRunner({ ...given, pageLog2, directory, store: name, syncIntervalMs, claim }, onDone);
  };
}

/** The current manifest; `undefined` if a store is to be created. */
function chooseManifest(options: Attempt, scan: DirectoryScan, lock: Lock | undefined): ChosenManifest {
  const { fileSystem, directory, refusal } = options;
  const recovered = refusal && recoverManifest(options, scan);
  if (recovered?.hasIdentity === false) throw refusal!;
  const { manifest, readOnlyFeatures, damaged } = recovered
    ? { ...recovered, damaged: undefined }
    : scanManifests(fileSystem, directory, scan.manifests);
  if (manifest === undefined) {
    if (needsManifest(scan)) throw noManifest(fileSystem, directory, damaged);
    if (lock === undefined || !options.createIfMissing) throw storeMissing(directory, damaged);
    return { manifest, damaged };
  }
  if (options.errorIfExists) throw storeExists(directory);
  if (manifest.incomplete) throw storeIncomplete(directory);
  if (lock !== undefined && readOnlyFeatures !== 0) {
    throw formatUnsupported(`${FORMAT_MAJOR} (read-only in this version)`, readOnlyFeatures);
  }
  return { manifest, damaged, tolerated: recovered?.damage };
}
