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
 * If that meets damage, `tolerateDamage` repeats it from step 2 with readers that get past it (`recovery/tolerated-damage.ts`).
 */
import { assert, CodedError, toHex } from '@htkv/base';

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
import { AddressSpace } from '../format/address.ts';
import { FORMAT_MAJOR, formatUnsupported } from '../format/file-header.ts';
import { storeFileName } from '../format/file-names.ts';
import { pageLog2For } from '../format/geometry.ts';
import type { Manifest } from '../format/manifest.ts';
import type { FileSystem, Lock } from '../fs/file-system.ts';
import { hasCopiedLock } from '../fs/lock/node-lock-file.ts';
import { planMemory, readCacheOf } from '../index/store-memory.ts';
import {
  holdsNoStore,
  isSameScan,
  needsManifest,
  scanDirectory,
  type DirectoryScan,
} from '../segment/directory-scan.ts';
import { compactedSequenceOf, scanFinishedManifests, scanManifests } from '../segment/manifest-files.ts';
import { HOW_TO_ENLARGE } from '../segment/segment-table.ts';
import { refuseStaleLog } from '../segment/stale-cache.ts';
import { Ballast } from '../space/ballast.ts';
import { segmentBytesOn } from '../space/space-policy.ts';
import { NO_ARRAY } from '../threads/allocate.ts';
import { leftMemory } from '../threads/left-memory.ts';
import { Field } from '../threads/store-fields.ts';
import { releaseMemory } from './close-store.ts';
import { LogStore, type OpenedStore } from './log-store.ts';
import { recoverStore, type Attempt, type ChosenManifest } from './recover-store.ts';
import { repairFiles } from './repair-files.ts';
import { storeContext, type StoreContext } from './store-context.ts';
import type { StoreOptions } from './store-options.ts';

/**
 * Opens or creates the store of a directory. Throws `STORAGE_NOT_FOUND`, `STORAGE_EXISTS`, `STORAGE_LOCKED`,
 * `STORAGE_FOREIGN_FILE`, `STORAGE_INCOMPLETE`, `STORAGE_CORRUPT`, `STORAGE_FORMAT_UNSUPPORTED`,
 * `STORAGE_STALE_CACHE`, `STORAGE_TOO_SMALL`, `STORAGE_NO_SPACE` or `STORAGE_IO`, and then releases what it had acquired. O(log).
 */
export function openStore(options: StoreOptions): LogStore {
  try {
    return attemptOpening(options);
  } catch (error) {
    if (!isDamage(error)) throw error;
    if (options.tolerateDamage !== true) throw withToleranceAdvice(error);
    return attemptOpening({ ...options, refusal: error });
  }
}

function attemptOpening(options: Attempt): LogStore {
  try {
    return options.readOnly ? openForReading(options) : openForWriting(options);
  } catch (error) {
    throw isSystemFailure(error) ? wrapFailure(options.directory, 'open', error) : error;
  }
}

/**
 * A writer may replace files while they are read. If the directory has changed, or another manifest counts,
 * apparent damage leads to another attempt.
 */
const READ_ATTEMPTS = 5;

function openForReading(options: Attempt): LogStore {
  const { fileSystem, directory } = options;
  let scan = scanDirectory(fileSystem, directory);
  for (let attempt = 1; ; attempt += 1) {
    if (scan === undefined || holdsNoStore(scan)) throw storeMissing(directory);
    let chosen: ChosenManifest | undefined;
    try {
      chosen = chooseManifest(options, scan, undefined);
      return openScanned(options, scan, undefined, chosen);
    } catch (error) {
      const again = scanDirectory(fileSystem, directory);
      const isStale =
        again === undefined || !isSameScan(scan, again) || isSuperseded(options, again, chosen?.manifest);
      if (attempt === READ_ATTEMPTS || !isStale) throw error;
      scan = again;
    }
  }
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

function openForWriting(options: Attempt): LogStore {
  const { fileSystem, directory, createIfMissing } = options;
  const before = scanDirectory(fileSystem, directory);
  if (!createIfMissing && (before === undefined || holdsNoStore(before))) throw storeMissing(directory);
  if (before === undefined) fileSystem.makeDirectory(directory);
  else if (options.refusal === undefined) refuseRemains(fileSystem, directory, before);
  const lock = takeLock(fileSystem, directory);
  try {
    return openLocked(options, lock);
  } catch (error) {
    lock.release();
    throw error;
  }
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

/** Opens the store once it is locked. On a full device, tries again after removing the ballast. */
function openLocked(options: Attempt, lock: Lock): LogStore {
  const { fileSystem, directory } = options;
  const scan = scanDirectory(fileSystem, directory);
  if (scan === undefined) throw storeMissing(directory);
  refuseStaleLog(fileSystem, directory, scan, lock.claim);
  try {
    return openScanned(options, scan, lock);
  } catch (error) {
    if (!scan.hasBallast || !(isNoSpace(error) || isNoSpaceFailure(error))) throw error;
    new Ballast(fileSystem, directory).cut(0);
    const store = openScanned(options, scanDirectory(fileSystem, directory) ?? scan, lock);
    store.space.retake();
    return store;
  }
}

/** Opens the store found by a scan of the directory: recovers it, and repairs it unless it is read-only, which needs no `lock`. */
function openScanned(
  options: Attempt,
  scan: DirectoryScan,
  lock: Lock | undefined,
  chosenBefore?: ChosenManifest,
): LogStore {
  const { fileSystem, directory, readOnly } = options;
  const startedAt = options.monotonicTime();
  const chosen = chosenBefore ?? chooseManifest(options, scan, lock);
  // A rebuilt manifest does not know for which size the store was made.
  const sized = chosen.tolerated?.stretch ? { ...options, maxLogSize: undefined } : options;
  const context = preparedContext(sized, scan, chosen.manifest, lock);
  try {
    const recovery = recoverStore(context, options, scan, chosen, startedAt);
    const { report } = recovery;
    if (report.uncertainUpToVersion !== undefined && !readOnly) {
      discard(context);
      return openScanned({ ...options, readOnly: true }, scan, lock);
    }
    const startRunner = commitRunnerStart(options, context);
    const leave = (): void => lock?.release();
    const store = new LogStore({ context, report, startRunner, leave } satisfies OpenedStore);
    if (readOnly || repairFiles(store, options, scan, recovery) === 'repaired') return store;
    discard(context);
    return openScanned(options, scanDirectory(fileSystem, directory) ?? scan, lock);
  } catch (error) {
    discard(context);
    throw error;
  }
}

function discard(context: StoreContext): void {
  context.segments.close();
  releaseMemory(context);
}

/**
 * Creates the memory and the context, with the numbers that recovery starts from. Without a manifest, a new store gets
 * its identity here. New ids are above those of all files in the directory, whether or not they are in use:
 * an id is never reused. Throws `STORAGE_NO_MEMORY` or `STORAGE_TOO_SMALL`.
 */
function preparedContext(
  options: StoreOptions,
  scan: DirectoryScan,
  manifest: Manifest | undefined,
  lock: Lock | undefined,
): StoreContext {
  const { fileSystem, directory, randomBytes } = options;
  const { indexLoadFactor, sparseIndexEvery, bloomFalsePositiveRate, indexMemoryBudget } = options;
  const { recordsSealedAtOnce } = options;
  const storeId = manifest?.identity.storeId ?? randomBytes(16);
  const keyHashSeed = manifest?.keyHashSeed ?? new DataView(randomBytes(4).buffer).getUint32(0);
  const pageLog2 = manifest?.pageLog2 ?? pageLog2For(options.maxSegmentSize, options.memoryBudget);
  const maxSegmentSize = segmentBytesOn(fileSystem.room?.(directory)?.totalBytes, options.maxSegmentSize);
  const name = toHex(randomBytes(8));
  const { compaction, ballastBytes } = options;
  const identity = {
    name,
    directory,
    storeId,
    keyHashSeed,
    pageLog2,
    maxSegmentSize,
    indexLoadFactor,
    compaction,
    sparseIndexEvery,
    bloomFalsePositiveRate,
    recordsSealedAtOnce,
    indexMemoryBudget,
    ballastBytes,
    tolerateDamage: options.tolerateDamage,
    claim: lock?.claim,
  };
  leftMemory.collectIfOver();
  const memory = planMemory(options, pageLog2, options.memoryBudget, chooseAddresses(options, manifest));
  const context = storeContext({
    identity,
    memory,
    fileSystem,
    now: options.now,
    randomBytes,
    growth: options,
    generations: scan.manifests,
    isAttached: false,
    isReadOnly: options.readOnly,
    canCommitInBackground: options.startCommitRunner !== undefined,
  });
  context.ring.lend(readCacheOf(memory).byteLength);
  const { control } = context;
  const newestGeneration = Math.max(0, ...scan.manifests);
  const nextValueId = nextId(manifest?.nextValueId, scan.values);
  control.stage(Field.nextSegmentId, nextId(manifest?.nextSegmentId, scan.segments));
  control.stage(Field.nextValueId, nextValueId);
  control.stage(Field.openValues, nextValueId);
  // Checkpoints share their ids with the generations.
  control.stage(Field.nextGeneration, nextId(newestGeneration + 1, scan.checkpoints));
  control.stage(Field.publishedGeneration, manifest?.generation ?? 0);
  control.stage(Field.isClean, manifest?.clean === true ? 1 : 0);
  control.stage(Field.compactedSequence, compactedSequenceOf(manifest));
  control.stage(Field.features, manifest?.features ?? 0);
  control.publish();
  context.clock.note(manifest?.clockHighWater ?? 0);
  return context;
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
    damaged ?? corrupt(path, 0, 'a manifest', 'no file beside others of a store, as in a copy that broke off')
  );
}

function nextId(stated: number | undefined, present: Iterable<number>): number {
  let next = stated ?? 1;
  for (const id of present) next = Math.max(next, id + 1);
  return next;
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
    const given = { ring, pageTable, index: NO_ARRAY, ordered: NO_ARRAY, control };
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
    throw formatUnsupported(`${FORMAT_MAJOR}, to be opened for reading only,`, readOnlyFeatures);
  }
  return { manifest, damaged, tolerated: recovered?.damage };
}

/**
 * Chooses the address space of a store: its own, or for a new store the smallest that holds `maxLogSize`.
 * Throws `STORAGE_TOO_SMALL` if an existing store cannot hold `maxLogSize`.
 */
function chooseAddresses(
  { directory, maxLogSize = 1, maxSegmentSize }: StoreOptions,
  manifest: Manifest | undefined,
): AddressSpace {
  const needed = AddressSpace.withSlots(Math.ceil(maxLogSize / maxSegmentSize));
  assert(needed !== undefined, 'maxLogSize was checked');
  if (manifest === undefined) return needed;
  const own = new AddressSpace(manifest.alignmentLog2);
  if (own.slotCount >= needed.slotCount) return own;
  const limit = own.slotCount * maxSegmentSize;
  throw new CodedError(
    'STORAGE_TOO_SMALL',
    `the store in ${directory} was made for a log of ${limit} bytes with segments of ${maxSegmentSize}, and maxLogSize is ${maxLogSize}; ${HOW_TO_ENLARGE}`,
    { details: { path: directory, limit } },
  );
}
