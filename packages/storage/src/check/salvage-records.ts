/**
 * Reads every valid record of a damaged store in log order, to fill a new store with them. If there is a
 * manifest, it reads the segments that the manifest lists, as far as they belong to the log; otherwise every
 * segment in the directory.
 */
import { CodedError, errorCode } from '@htkv/base';

import { corrupt } from '../base/failure.ts';
import { storeFileName } from '../format/file-names.ts';
import { SegmentState } from '../format/manifest.ts';
import { RecordType } from '../format/record.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { ValueFiles } from '../segment/value-files.ts';
import { MissingValues } from './missing-values.ts';
import { readSegment, recordAt, type PlacedRecord, type SegmentReading } from './segment-reading.ts';
import { surveyStore, type StoreSurvey } from './store-survey.ts';

/** A write that was found. Key and value are owned by the caller. */
export interface SalvagedWrite {
  readonly key: Uint8Array;
  /** Undefined for a delete. */
  readonly value: Uint8Array | undefined;
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt: number | undefined;
  readonly system?: true | undefined;
  /**
   * Set for a copy of an earlier write, which may only have moved its value. With `outside`, `value` is a
   * tier pointer.
   */
  readonly copy?: 'inside' | 'outside' | undefined;
}

export interface SalvageStep {
  readonly path: string;
  readonly doneBytes: number;
  readonly totalBytes: number;
  readonly writes: Generator<SalvagedWrite, void, undefined>;
  /** What could not be read; filled while `writes` is consumed. */
  readonly losses: readonly CodedError[];
}

/**
 * One step for each segment; consume its writes before the next step. Throws what `surveyStore` throws.
 * O(bytes).
 */
export function* salvageRecords(
  fileSystem: FileSystem,
  directory: string,
): Generator<SalvageStep, void, undefined> {
  const survey = surveyStore(fileSystem, directory);
  const plan = planOf(survey);
  const totalBytes = plan.reduce((sum, { bytes }) => sum + bytes, 0);
  let doneBytes = 0;
  const missing = new MissingValues<CodedError>();
  for (const [index, planned] of plan.entries()) {
    const { segmentId, bytes } = planned;
    const losses: CodedError[] = [];
    doneBytes += bytes;
    const path = fileSystem.join(directory, storeFileName('segment', segmentId));
    const isLast = index === plan.length - 1;
    const writes = withMissing(
      writesOf(fileSystem, directory, planned, losses, missing),
      losses,
      missing,
      isLast,
    );
    yield { path, doneBytes, totalBytes, writes, losses };
  }
}

/**
 * Adds the missing values to the losses of the last segment, since only then it is known which ones matter.
 */
function* withMissing(
  writes: Generator<SalvagedWrite, void, undefined>,
  losses: CodedError[],
  missing: MissingValues<CodedError>,
  isLast: boolean,
): Generator<SalvagedWrite, void, undefined> {
  yield* writes;
  if (isLast) losses.push(...missing.failures);
}

interface PlannedSegment {
  readonly segmentId: number;
  /** Length of the part of the segment that belongs to the log. */
  readonly limit: number;
  readonly bytes: number;
}

function planOf({ manifest, files }: StoreSurvey): readonly PlannedSegment[] {
  const segments = files.filter(({ kind }) => kind === 'segment');
  if (manifest === undefined) {
    return segments.map(({ id = 0, bytes }) => ({ segmentId: id, limit: bytes, bytes }));
  }
  return manifest.segments.map(({ segmentId, state, bytes: proven }) => {
    const bytes = segments.find(({ id }) => id === segmentId)?.bytes ?? 0;
    const isOpenEnded = state === SegmentState.active && !manifest.clean;
    return { segmentId, limit: isOpenEnded ? bytes : proven, bytes };
  });
}

function* writesOf(
  fileSystem: FileSystem,
  directory: string,
  { segmentId, limit }: PlannedSegment,
  losses: CodedError[],
  missing: MissingValues<CodedError>,
): Generator<SalvagedWrite, void, undefined> {
  const reading = attempt(losses, () => readSegment(fileSystem, directory, segmentId));
  if (reading === undefined) return;
  for (const { start, end, expected, actual } of reading.walk.broken) {
    if (start < limit) losses.push(corrupt(reading.path, start, expected, `${actual}, up to byte ${end}`));
  }
  const values = new ValueFiles(fileSystem, directory, reading.header.identity);
  for (const offset of offsetsOf(reading, limit)) {
    const record = recordAt(reading, offset);
    if (record === undefined) continue;
    const write = record.isSound
      ? attempt(losses, () => writeOf(record, values, missing))
      : lost(losses, reading.path, offset);
    if (write !== undefined) yield write;
  }
}

/** Offsets of committed records, and of valid records in damaged parts of the log, in log order. */
function offsetsOf({ walk }: SegmentReading, limit: number): readonly number[] {
  const committed = walk.groups.filter(({ end }) => end <= limit).flatMap(({ records }) => records);
  const between = walk.broken.filter(({ start }) => start < limit).flatMap(({ records }) => records);
  // After the last valid group, records below the proven end of the segment were committed.
  const isBrokenEnd = walk.end.end < limit;
  const stray = isBrokenEnd ? walk.strayRecords.filter((offset) => offset < limit) : [];
  return [...committed, ...between, ...stray].sort((left, right) => left - right);
}

/**
 * The write of a record; undefined if the value is missing, which is only a loss if no newer record of the
 * key follows.
 */
function writeOf(
  { head, key, value, pointer }: PlacedRecord,
  values: ValueFiles,
  missing: MissingValues<CodedError>,
): SalvagedWrite | undefined {
  const { version, timestamp, expiresAt, system } = head;
  missing.replace(key, system);
  let found: Uint8Array | undefined = value?.slice();
  try {
    if (pointer !== undefined) found = values.read(pointer, head.valueBytes);
  } catch (error) {
    if (!(error instanceof CodedError) || errorCode(error.cause) !== 'ENOENT') throw error;
    missing.add(key, system, error);
    return undefined;
  }
  const kept = head.type === RecordType.delete ? undefined : found;
  const copied = head.outside === true ? 'outside' : 'inside';
  const copy = head.relocated === true && kept !== undefined ? copied : undefined;
  return { key: key.slice(), value: kept, version, timestamp, expiresAt, system, copy };
}

function lost(losses: CodedError[], path: string, offset: number): undefined {
  losses.push(corrupt(path, offset, 'a record that matches its checksum', 'another checksum'));
}

function attempt<Result>(losses: CodedError[], task: () => Result): Result | undefined {
  try {
    return task();
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    losses.push(error);
    return undefined;
  }
}
