/**
 * Offline inspection of a store, for operators' tools. Nothing here opens the store for writing, takes its lock
 * or changes it, except {@link removeLockFile}. It works on a damaged store, which cannot be opened.
 */
import { errorCode, type CodedError } from '@htkv/state';
import {
  checkStore,
  NodeFileSystem,
  readCheckpoint,
  readSegment,
  removeLock,
  spaceMap,
  inspectFormat,
  inspectLock,
  inspectStore,
  type CheckFinding,
  type CheckpointReading,
  type CheckStep,
  type CheckTotals,
  type FormatInspection,
  type LockInspection,
  type SegmentReading,
  type SegmentSpace,
  type StoreInspection,
} from '@htkv/storage/internal';

import { nodeEnvironment, type Environment } from '../base/environment.ts';
import { SingleNodeEngine } from './single-node-engine.ts';

/**
 * Checks every byte of every file, file by file; the last step opens the store for reading. Throws
 * `STORAGE_NOT_FOUND`, `STORAGE_FOREIGN_FILE`, `STORAGE_FORMAT_UNSUPPORTED` or `STORAGE_IO`. O(bytes).
 */
export function* checkFiles(dataDir: string): Generator<CheckStep, CheckTotals, undefined> {
  return yield* checkFilesIn(nodeEnvironment(), dataDir);
}

/** {@link checkFiles} through the file system of `environment`. */
export function* checkFilesIn(
  environment: Environment,
  dataDir: string,
): Generator<CheckStep, CheckTotals, undefined> {
  let isValid = true;
  const steps = checkStore(environment.fileSystem, dataDir);
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) {
    if (step.value.findings.some(({ severity }) => severity === 'damage')) isValid = false;
    yield step.value;
  }
  const totals = step.value;
  // A damaged store does not open; trying would only report the same damage again.
  const finding = isValid ? openingFinding(environment, dataDir) : undefined;
  const findings = finding === undefined ? [] : [finding];
  yield { path: dataDir, doneBytes: totals.bytes, totalBytes: totals.bytes, findings };
  return totals;
}

/** Opens the store read-only; returns the reason if that fails because of damage, or if its two indexes differ. */
function openingFinding(environment: Environment, dataDir: string): CheckFinding | undefined {
  try {
    const engine = SingleNodeEngine.openSync(
      { dataDir, readOnly: true, createIfMissing: false },
      environment,
    );
    try {
      return orderFinding(engine, dataDir);
    } finally {
      engine.closeSync();
    }
  } catch (error) {
    if (errorCode(error) !== 'STORAGE_CORRUPT') throw error;
    const { message, details } = error as CodedError;
    const path = typeof details?.['path'] === 'string' ? details['path'] : dataDir;
    const offset = typeof details?.['offset'] === 'number' ? details['offset'] : 0;
    return { severity: 'damage', path, offset, expected: 'a store that opens', actual: message };
  }
}

function orderFinding(engine: SingleNodeEngine, path: string): CheckFinding | undefined {
  const steps = engine.parts.portable.compareOrder();
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  if (step.value === undefined) return undefined;
  const actual = `${step.value.actual}; run htkvctl checkpoint to rebuild the ordered index`;
  return { severity: 'damage', path, offset: 0, expected: step.value.expected, actual };
}

/**
 * Lists a store's files and the contents of its manifest. Throws `STORAGE_NOT_FOUND`, `STORAGE_FOREIGN_FILE`,
 * `STORAGE_FORMAT_UNSUPPORTED` or `STORAGE_IO`.
 */
export function inspectFiles(dataDir: string): StoreInspection {
  return inspectStore(new NodeFileSystem(), dataDir);
}

/** Reads one segment completely. Throws `STORAGE_CORRUPT` or `STORAGE_IO`. */
export function readSegmentFile(dataDir: string, segmentId: number): SegmentReading {
  return readSegment(new NodeFileSystem(), dataDir, segmentId);
}

/** Reads one checkpoint completely and checks each part. Throws `STORAGE_CORRUPT` or `STORAGE_IO`. */
export function readCheckpointFile(dataDir: string, checkpointId: number): CheckpointReading {
  return readCheckpoint(new NodeFileSystem(), dataDir, checkpointId);
}

/** Returns the format version of each file. Throws `STORAGE_CORRUPT` or the errors of {@link checkFiles}. */
export function formatOfFiles(dataDir: string): FormatInspection {
  return inspectFormat(new NodeFileSystem(), dataDir);
}

/** Bytes of live records, garbage and tombstones in each segment. O(log). */
export function spaceOfSegments(dataDir: string, now: number = Date.now()): SegmentSpace[] {
  return spaceMap(new NodeFileSystem(), dataDir, now);
}

/**
 * The process that holds the writer's lock, according to the file `LOCK`; `undefined` if there is none. Throws
 * `STORAGE_IO`.
 */
export function lockHolderOf(dataDir: string): LockInspection | undefined {
  return inspectLock(new NodeFileSystem(), dataDir);
}

/**
 * Removes the file `LOCK` if it is still the one described by `seen`, and returns whether it was. The caller
 * must know that its holder is gone: two writers would destroy the store.
 */
export function removeLockFile(dataDir: string, seen: LockInspection): boolean {
  return removeLock(new NodeFileSystem(), dataDir, seen);
}
