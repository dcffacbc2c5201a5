/**
 * Reads the segments that a manifest lists, in log order, verifies every group, and passes the records to the
 * index. Groups of the active segment that are not proven durable are kept separately: the caller rewrites
 * them.
 *
 * With a checkpoint, it starts where the checkpoint began. Of earlier segments, it only checks header and
 * end; their records are verified when they are read.
 */
import { assert, equalBytes, errorCode } from '@htkv/base';
import { Buffer } from 'node:buffer';

import { corrupt, foreignFile, wrapFailure } from '../base/failure.ts';
import { finished } from '../base/steps.ts';
import type { CheckpointHeader } from '../format/checkpoint.ts';
import { requireValid } from '../format/file-header.ts';
import { SegmentState, type Manifest, type ManifestEntry } from '../format/manifest.ts';
import { imageOf, type LogImage } from '../format/page-walk.ts';
import {
  decodeRecordHeader,
  flagsAt,
  RecordFlag,
  recordPointer,
  type ValuePointer,
} from '../format/record.ts';
import { SEGMENT_FOOTER_BYTES } from '../format/segment-footer.ts';
import { chainStart, decodeSegmentHeader, SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { pathOf } from '../fs/checked-io.ts';
import type { File, FileSystem } from '../fs/file-system.ts';
import { validateFooter, validateSections } from '../index/cold/segment-ending.ts';
import { CheckedFile } from '../segment/checked-file.ts';
import {
  validateTail,
  scanGroups,
  type CommittedGroup,
  type ScanEnd,
  type TailVerdict,
} from '../segment/group-scanner.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import type { Segment } from '../segment/segment.ts';
import type { IndexBuilder } from './index-builder.ts';

/** A valid group that may not be on disk, as offsets into `bytes`. */
export interface UnprovenGroup {
  readonly bytes: Uint8Array;
  readonly records: readonly number[];
  /** Sequence of its first write. */
  readonly firstSequence: number;
}

export interface RecoveredSegments {
  readonly unproven: readonly UnprovenGroup[];
  readonly bytes: number;
  readonly groups: number;
  readonly records: number;
  readonly tornBytes: number;
  readonly highestVersion: number;
  readonly lastSequence: number;
  /** Ids of the separate values that the records read refer to. */
  readonly valueIds: ReadonlySet<number>;
  /** Values with a lower id may belong to records that were not read. */
  readonly valuesKeptBelow: number;
}

/** The start of a newly created store. */
export const NOTHING_RECOVERED: RecoveredSegments = {
  unproven: [],
  bytes: 0,
  groups: 0,
  records: 0,
  tornBytes: 0,
  highestVersion: 0,
  lastSequence: 0,
  valueIds: new Set(),
  valuesKeptBelow: 0,
};

export interface RecoverOptions {
  readonly context: SegmentContext;
  readonly manifest: Manifest;
  /** Ids of the value files in the directory. */
  readonly valueIds: ReadonlySet<number>;

  /** The checkpoint whose cells are in the index; undefined to read the whole log. */
  readonly checkpoint: CheckpointHeader | undefined;
  readonly index: IndexBuilder;
  /**
   * Called once for each segment, when its part of the log is determined. `bytes` is borrowed, and was read
   * and verified from byte `from` on.
   */
  readonly onSegment: (segment: Segment, entry: ManifestEntry, bytes: Uint8Array, from: number) => void;
}

/**
 * Recovers the segments. Throws `STORAGE_CORRUPT`, `STORAGE_FOREIGN_FILE`, `STORAGE_FORMAT_UNSUPPORTED` or
 * `STORAGE_IO`. O(log).
 */
export function recoverSegments(options: RecoverOptions): RecoveredSegments {
  const { manifest, checkpoint } = options;
  const unproven: UnprovenGroup[] = [];
  const missingValues: MissingValue[] = [];
  const valueIds = new Set<number>();
  const sum = { bytes: 0, groups: 0, records: 0, tornBytes: 0 };
  const progress = new CheckpointProgress(options.index, checkpoint);
  let highestVersion = Math.max(manifest.highestVersion, checkpoint?.highestVersion ?? 0);
  let lastSequence = Math.max(manifest.lastSequence, checkpoint?.lastSequence ?? 0);
  let predecessor: ManifestEntry | undefined;
  const buffer = new SegmentBuffer();
  for (const entry of manifest.segments) {
    const from = startOf(entry, checkpoint);
    const { segment, image, bytesRead } = openSegment(options, entry, predecessor, from, buffer);
    const { bytes } = image;
    predecessor = entry;
    sum.bytes += bytesRead;
    if (from === undefined) {
      segment.extend(entry);
      segment.markDurable();
      options.onSegment(segment, entry, bytes, entry.bytes);
      continue;
    }
    if (from > SEGMENT_HEADER_BYTES) segment.extend(checkpoint!.begin);
    const { groups, verdict } = scanSegment(manifest, entry, segment, bytes, from);
    sum.tornBytes += verdict.tornBytes;
    options.index.expectMore(groups.reduce((count, group) => count + group.newKeyCount, 0));
    for (const group of groups) {
      const isProven = group.end <= verdict.provenBytes;
      const values = separatedValues(image, group);
      if (!isProven && !values.every((value) => options.context.values.exists(value.pointer, value.bytes))) {
        // Values are durable before their group is written, so this group was being written when the store
        // stopped.
        sum.tornBytes += groups.at(-1)!.end - group.trailer.groupStart;
        break;
      }
      for (const value of values) {
        if (!hasValueFile(options, value)) {
          missingValues.push({
            ...value,
            address: options.context.segments.addresses.addressOf(segment.slot, value.offset),
          });
        }
        valueIds.add(value.pointer.valueId);
      }
      sum.groups += 1;
      sum.records += group.records.length;
      highestVersion = Math.max(highestVersion, group.trailer.highestVersion);
      lastSequence = Math.max(lastSequence, group.trailer.lastSequence);
      // A read-only store accepts unproven groups without rewriting them.
      if (!isProven && !options.context.isReadOnly) {
        const { firstSequence } = group.trailer;
        unproven.push({ bytes, records: group.records, firstSequence });
        buffer.keep();
        continue;
      }
      progress.take(segment, image, group);
      accept(segment, group);
    }
    progress.requireReached(segment);
    segment.markDurable();
    options.onSegment(segment, entry, bytes, from === SEGMENT_HEADER_BYTES ? 0 : from);
  }
  progress.finish();
  requireNewestValues(options, missingValues);
  const valuesKeptBelow = checkpoint?.nextValueId ?? 0;
  return { ...sum, unproven, highestVersion, lastSequence, valueIds, valuesKeptBelow };
}

/** Where reading a segment begins; undefined if the checkpoint covers all of it. */
function startOf(entry: ManifestEntry, checkpoint: CheckpointHeader | undefined): number | undefined {
  if (checkpoint === undefined || entry.segmentId > checkpoint.begin.segmentId) return SEGMENT_HEADER_BYTES;
  return entry.segmentId === checkpoint.begin.segmentId ? checkpoint.begin.bytes : undefined;
}

/**
 * Tracks whether the records are still before the end of the checkpoint, whose cells may be outdated for
 * them.
 */
class CheckpointProgress {
  readonly #index: IndexBuilder;
  readonly #checkpoint: CheckpointHeader | undefined;
  #isMoving: boolean;

  constructor(index: IndexBuilder, checkpoint: CheckpointHeader | undefined) {
    this.#index = index;
    this.#checkpoint = checkpoint;
    this.#isMoving = checkpoint !== undefined;
  }

  /** Processes the records of the next group, which begins at the current end of `segment`. */
  take(segment: Segment, image: LogImage, group: CommittedGroup): void {
    if (this.#isMoving && this.#isAtEnd(segment)) this.#end(segment);
    if (this.#isMoving) this.#index.move(segment.slot, image, group.records);
    else this.#index.take(segment.slot, image, group.records);
  }

  /** Called after all groups of a segment: if the checkpoint ends in it, that end must have been reached. */
  requireReached(segment: Segment): void {
    if (this.#isMoving && this.#isAtEnd(segment)) this.#end(segment);
  }

  finish(): void {
    if (this.#isMoving) throw this.#mismatch('', 'the log ends before');
  }

  #isAtEnd({ segmentId, bytes }: Segment): boolean {
    const { end } = this.#checkpoint!;
    return segmentId > end.segmentId || (segmentId === end.segmentId && bytes >= end.bytes);
  }

  #end({ segmentId, bytes, chain, path }: Segment): void {
    const { end, keys } = this.#checkpoint!;
    if (segmentId !== end.segmentId || bytes !== end.bytes || chain !== end.chain) {
      throw this.#mismatch(path, 'other groups');
    }
    this.#isMoving = false;
    this.#index.endMoving();
    const found = this.#index.counts.keys;
    if (found !== keys) throw this.#mismatch(path, `${found} keys of ${keys}`);
  }

  #mismatch(path: string, actual: string): Error {
    return corrupt(path, this.#checkpoint!.end.bytes, 'the log that a checkpoint was made of', actual);
  }
}

/** The valid groups of a segment, and how far they are proven durable. */
function scanSegment(
  manifest: Manifest,
  entry: ManifestEntry,
  segment: Segment,
  bytes: Uint8Array,
  from: number,
): { groups: readonly CommittedGroup[]; verdict: TailVerdict } {
  const groups: CommittedGroup[] = [];
  const isActive = entry.state === SegmentState.active;
  const extent = isActive ? bytes : bytes.subarray(0, entry.bytes);
  const end = scanGroups(extent, segment.seed, from, segment.chain, (group) => groups.push(group));
  if (isActive && !manifest.clean) {
    return { groups, verdict: validateTail(segment, bytes, entry.bytes, groups, end) };
  }
  requireWhole(segment, entry, bytes, end);
  return { groups, verdict: { provenBytes: entry.bytes, tornBytes: 0 } };
}

/** Opens a segment and reads it from byte `from` on; without `from`, only its header and end. */
function openSegment(
  options: RecoverOptions,
  entry: ManifestEntry,
  predecessor: ManifestEntry | undefined,
  from: number | undefined,
  buffer: SegmentBuffer,
): { segment: Segment; image: LogImage; bytesRead: number } {
  const { context, manifest } = options;
  const path = pathOf(context, 'segment', entry.segmentId);
  let read: PartialRead;
  try {
    read = readPart(context.fileSystem, path, from, entry.bytes, buffer);
  } catch (error) {
    const failure = wrapFailure(path, 'read', error);
    if (errorCode(failure.cause) !== 'ENOENT') throw failure;
    throw corrupt(path, 0, 'a segment that the manifest lists', 'no file', error);
  }
  const { bytes } = read;
  const { header } = requireValid(path, decodeSegmentHeader(bytes));
  if (!equalBytes(header.identity.storeId, manifest.identity.storeId)) {
    throw foreignFile(path, 'it is a segment of another store');
  }
  // Its predecessor may have been removed by compaction since.
  const follows =
    predecessor?.segmentId === header.predecessorId
      ? header.predecessorBytes === predecessor.bytes && header.predecessorChain === predecessor.chain
      : !manifest.segments.some((other) => other.segmentId === header.predecessorId);
  if (header.segmentId !== entry.segmentId || header.slot !== entry.slot || !follows) {
    throw corrupt(path, 0, 'the segment that the manifest lists at this position', 'another one');
  }
  const segment = options.context.segments.add(header, chainStart(bytes));
  segment.end(entry.state);
  if (from === undefined) requireEnd(segment, entry, read);
  return { segment, image: imageOf(bytes), bytesRead: read.bytesRead };
}

/**
 * Checks a segment whose end the manifest states: it must be complete up to that end, including its footer.
 */
function requireWhole(segment: Segment, entry: ManifestEntry, bytes: Uint8Array, end: ScanEnd): void {
  if (end.end !== entry.bytes || end.chain !== entry.chain) {
    throw corrupt(segment.path, end.end, end.expected, end.actual);
  }
  if (entry.state === SegmentState.sealed) {
    const file = CheckedFile.over(segment.path, bytes, 0);
    finished(validateSections(file, segment.seed, validateFooter(file, segment.seed, entry.bytes)!));
  }
  const excess = bytes.length - entry.bytes;
  if (entry.state === SegmentState.active && excess > 0) {
    throw corrupt(segment.path, entry.bytes, 'the end of a log that was closed', `${excess} more bytes`);
  }
}

/** Checks the length and the footer of a segment whose groups were not read. */
function requireEnd(segment: Segment, entry: ManifestEntry, { end, endOffset }: PartialRead): void {
  if (end === undefined) {
    throw corrupt(segment.path, 0, `${entry.bytes} bytes of a segment`, 'a shorter file');
  }
  // Sections are verified when they are read.
  if (entry.state === SegmentState.sealed)
    validateFooter(CheckedFile.over(segment.path, end, endOffset), segment.seed, entry.bytes);
}

function accept(segment: Segment, group: CommittedGroup): void {
  segment.extend({
    bytes: group.end,
    chain: group.trailer.chain,
    lastSequence: group.trailer.lastSequence,
    recordCount: segment.recordCount + group.records.length,
    deleteCount: segment.deleteCount + group.deleteCount,
  });
}

interface SeparatedValue {
  readonly pointer: ValuePointer;
  readonly bytes: number;
  readonly keyHash: number;
  /** Offset of its record in the segment. */
  readonly offset: number;
}

const NO_VALUES: readonly SeparatedValue[] = [];

interface MissingValue extends SeparatedValue {
  readonly address: number;
}

function separatedValues(
  { words, view }: LogImage,
  { records, hasSeparated }: CommittedGroup,
): readonly SeparatedValue[] {
  if (!hasSeparated) return NO_VALUES;
  const values: SeparatedValue[] = [];
  for (const offset of records) {
    if ((flagsAt(words, offset >>> 2) & RecordFlag.separated) === 0) continue;
    const head = decodeRecordHeader(view, offset);
    assert(head !== undefined, 'a valid record has a header');
    const { keyHash, valueBytes } = head;
    values.push({ pointer: recordPointer(view, offset, head), bytes: valueBytes, keyHash, offset });
  }
  return values;
}

/**
 * Whether a value's file exists. Also finds files that a writer has created since the directory was listed.
 */
function hasValueFile({ context, valueIds }: RecoverOptions, { pointer, bytes }: SeparatedValue): boolean {
  return valueIds.has(pointer.valueId) || context.values.exists(pointer, bytes);
}

/**
 * Throws if the newest record of a key has a missing value. Compaction removes obsolete values, while the
 * replaced records that refer to them may remain.
 */
function requireNewestValues(options: RecoverOptions, missing: readonly MissingValue[]): void {
  for (const { keyHash, address, pointer } of missing) {
    if (!options.index.holds(keyHash, address)) continue;
    throw corrupt(options.context.values.path(pointer.valueId), 0, 'the file of a value', 'no file');
  }
}

interface PartialRead {
  /**
   * As long as the file; undefined content where it was not read. Only the header if the segment is not to be
   * read.
   */
  readonly bytes: Uint8Array;
  /**
   * The last bytes of a segment that is not to be read, and their offset; undefined if the file is too short.
   */
  readonly end: Uint8Array | undefined;
  readonly endOffset: number;
  readonly bytesRead: number;
}

/**
 * Reads the header of a segment, and then either the segment from byte `from` on, or what follows its
 * `groupsEnd` bytes.
 */
function readPart(
  fileSystem: FileSystem,
  path: string,
  from: number | undefined,
  groupsEnd: number,
  buffer: SegmentBuffer,
): PartialRead {
  const file = fileSystem.open(path, 'read');
  try {
    const size = file.size();
    if (from === undefined) {
      const header = readRange(file, 0, Math.min(size, SEGMENT_HEADER_BYTES));
      const endOffset = Math.max(groupsEnd, size - SEGMENT_FOOTER_BYTES);
      const end = size < groupsEnd ? undefined : readRange(file, endOffset, size - endOffset);
      return { bytes: header, end, endOffset, bytesRead: header.length + (end?.length ?? 0) };
    }
    const bytes = buffer.take(size);
    const header = file.read(bytes.subarray(0, Math.min(size, SEGMENT_HEADER_BYTES)), 0);
    const start = Math.min(from, size);
    const read = file.read(bytes.subarray(start), start);
    return { bytes: bytes.subarray(0, start + read), end: undefined, endOffset: 0, bytesRead: header + read };
  } finally {
    file.close();
  }
}

function readRange(file: File, offset: number, count: number): Uint8Array {
  const bytes = new Uint8Array(count);
  return bytes.subarray(0, file.read(bytes, offset));
}

/**
 * Reuses one buffer for segments that are read one after the other. With a new buffer for each, several would
 * stay in memory until V8 collects them, which is too much for a small container.
 */
class SegmentBuffer {
  #bytes = new Uint8Array();

  /**
   * A buffer for a segment of `size` bytes, valid until the next call. It is not zeroed, since that would
   * take as long as reading; the caller only uses what it has read.
   */
  take(size: number): Uint8Array {
    if (this.#bytes.length < size) this.#bytes = new Uint8Array(Buffer.allocUnsafeSlow(size).buffer);
    return this.#bytes.subarray(0, size);
  }

  /** Leaves the last buffer to the caller for good. */
  keep(): void {
    this.#bytes = new Uint8Array();
  }
}
