/**
 * Reads the segments that a manifest lists, in log order, verifies every group, and passes the records to the
 * index. Groups of the active segment that are not proven durable are kept separately: the caller rewrites
 * them.
 *
 * With a checkpoint, it starts where the checkpoint began. Of earlier segments, it only checks header and
 * length; their records are verified when they are read. So are footers, which a lookup can do without.
 */
import { assert, errorCode } from '@htkv/base';
import { equalBytes } from '@htkv/base/internal';
import { Buffer } from 'node:buffer';

import { counted } from '../base/counted.ts';
import { corrupt, foreignFile, isDamage, wrapFailure } from '../base/failure.ts';
import { UNCOUNTED } from '../damage/segment-remains.ts';
import type { CheckpointHeader } from '../format/checkpoint.ts';
import { requireValid } from '../format/file-header.ts';
import { SegmentState, type Manifest, type ManifestEntry } from '../format/manifest.ts';
import { imageOf, type LogImage } from '../format/page-walk.ts';
import { chainStart, decodeSegmentHeader, SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { pathOf } from '../fs/checked-io.ts';
import type { FileSystem } from '../fs/file-system.ts';
import {
  validateTail,
  scanGroups,
  type CommittedGroup,
  type ScanEnd,
  type TailVerdict,
} from '../segment/group-scanner.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import type { Segment } from '../segment/segment.ts';
import { rereadEnd } from '../segment/preallocation.ts';
import type { IndexBuilder } from './index-builder.ts';
import { RecoveredValues } from './recovered-values.ts';
import { MERGED_SEGMENTS_MIN } from './short-tail.ts';
import type { RecoveredGroup, ScannedSegment, ToleratedDamage } from './tolerated-damage.ts';

/** A valid group that may not be on disk, as offsets into `bytes`. */
export interface UnprovenGroup {
  readonly bytes: Uint8Array;
  readonly records: readonly number[];
  /** Sequence of its first write. */
  readonly firstSequence: number;
}

export interface RecoveredSegments {
  readonly unproven: readonly UnprovenGroup[];
  /** Ids of the segments that have left the table: all their groups are in `unproven`. */
  readonly merged: readonly number[];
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
  readonly tolerated?: ToleratedDamage | undefined;
}

/** The start of a newly created store. */
export const NOTHING_RECOVERED: RecoveredSegments = {
  unproven: [],
  merged: [],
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
  /** Whether the index has only those of its cells that point before its begin; see `loadCheckpoint`. */
  readonly isRemainder: boolean;
  /** See `short-tail.ts`. */
  readonly mergeable: readonly number[];
  readonly index: IndexBuilder;
  /** Takes the damage that is otherwise thrown. */
  readonly tolerated: ToleratedDamage | undefined;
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
  const values = new RecoveredValues(options.context, options.valueIds, options.tolerated);
  const sum = { bytes: 0, groups: 0, records: 0, tornBytes: 0 };
  const progress = new CheckpointProgress(options.index, options.isRemainder ? undefined : checkpoint);
  const unreferenced = options.mergeable.filter((segmentId) => segmentId > (checkpoint?.end.segmentId ?? 0));
  const merged = unreferenced.length >= MERGED_SEGMENTS_MIN ? unreferenced : [];
  let highestVersion = Math.max(manifest.highestVersion, checkpoint?.highestVersion ?? 0);
  let lastSequence = Math.max(manifest.lastSequence, checkpoint?.lastSequence ?? 0);
  let predecessor: ManifestEntry | undefined;
  const { memoryTerms, directory } = options.context;
  const buffer = new SegmentBuffer((bytes) => memoryTerms.account.requireForOpening(directory, bytes));
  for (const entry of manifest.segments) {
    const from = startOf(entry, checkpoint);
    const scanned = scanOrTolerate(options, entry, predecessor, from, buffer);
    const { segment, image, bytesRead, groups, verifiedFrom } = scanned;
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
    sum.tornBytes += scanned.tornBytes;
    options.index.expectMore(
      groups.reduce((count, group) => count + group.newKeyCount, 0),
      groups.reduce((count, group) => count + group.records.length, 0),
    );
    const isMerged = merged.includes(entry.segmentId);
    // In a rebuilt manifest, earlier segments can be open-ended too, and a later one may replace their values.
    const isRebuilt = entry.recordCount === UNCOUNTED;
    const complete = isRebuilt ? groups.length : values.countComplete(scanned);
    if (complete < groups.length) sum.tornBytes += groups.at(-1)!.end - groups[complete]!.trailer.groupStart;
    for (const group of groups.slice(0, complete)) {
      const isProven = group.end <= scanned.provenBytes;
      // A read-only store accepts unproven groups without rewriting them.
      const isRewritten = isMerged || (!isProven && !options.context.isReadOnly);
      values.take(segment, image, group, isRewritten);
      sum.groups += 1;
      sum.records += group.records.length;
      highestVersion = Math.max(highestVersion, group.trailer.highestVersion);
      lastSequence = Math.max(lastSequence, group.trailer.lastSequence);
      if (isRewritten) {
        const { firstSequence } = group.trailer;
        unproven.push({ bytes, records: group.records, firstSequence });
        buffer.keep();
        continue;
      }
      // Damage can leave gaps.
      if (options.tolerated === undefined) {
        assert(unproven.length === 0, 'only the end of the log is rewritten');
        assert(group.trailer.groupStart === segment.bytes, 'groups are recovered without a gap');
      }
      progress.take(segment, image, group);
      accept(segment, group);
    }
    progress.requireReached(segment);
    segment.markDurable();
    assert(segment.recordCount === 0 || !isMerged, 'all groups of a merged segment are rewritten');
    if (isMerged) options.context.segments.removeLast();
    else options.onSegment(segment, entry, bytes, verifiedFrom);
  }
  progress.finish();
  values.requireNewest(options.index);
  const valuesKeptBelow = checkpoint?.nextValueId ?? 0;
  return {
    ...sum,
    unproven,
    merged,
    highestVersion,
    lastSequence,
    valueIds: values.ids,
    valuesKeptBelow,
    tolerated: options.tolerated,
  };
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
  take(segment: Segment, image: LogImage, group: RecoveredGroup): void {
    if (this.#isMoving && this.#isAtEnd(segment)) this.#end(segment);
    if (this.#isMoving) this.#index.move(segment.slot, image, group.records);
    else this.#index.take(segment.slot, image, group.records);
  }

  /** Called after all groups of a segment: if the checkpoint ends in it, that end must have been reached. */
  requireReached(segment: Segment): void {
    if (this.#isMoving && this.#isAtEnd(segment)) this.#end(segment);
  }

  finish(): void {
    if (this.#isMoving) throw this.#mismatch('', 'a shorter log');
  }

  #isAtEnd({ segmentId, bytes }: Segment): boolean {
    const { end } = this.#checkpoint!;
    return segmentId > end.segmentId || (segmentId === end.segmentId && bytes >= end.bytes);
  }

  #end({ segmentId, bytes, chain, path }: Segment): void {
    const { end, keys } = this.#checkpoint!;
    if (segmentId !== end.segmentId || bytes !== end.bytes || chain !== end.chain) {
      throw this.#mismatch(path, 'different writes');
    }
    this.#isMoving = false;
    this.#index.endMoving();
    const found = this.#index.counts.keys;
    if (found !== keys) throw this.#mismatch(path, `${counted(found, 'keys')} instead of ${keys}`);
  }

  #mismatch(path: string, actual: string): Error {
    return corrupt(path, this.#checkpoint!.end.bytes, 'the log that the checkpoint was taken from', actual);
  }
}

/** Adds a segment to the table, and reads its groups from byte `from` on. */
function scanOrTolerate(
  options: RecoverOptions,
  entry: ManifestEntry,
  predecessor: ManifestEntry | undefined,
  from: number | undefined,
  buffer: SegmentBuffer,
): ScannedSegment {
  const { context, manifest, checkpoint, tolerated } = options;
  if (entry.recordCount === UNCOUNTED) return tolerated!.scan(context, manifest, entry, checkpoint, from);
  try {
    const opened = openSegment(options, entry, predecessor, from, buffer);
    if (from === undefined)
      return { ...opened, groups: [], verifiedFrom: entry.bytes, provenBytes: entry.bytes, tornBytes: 0 };
    const isWhole = from === SEGMENT_HEADER_BYTES;
    const start = { bytes: from, chain: isWhole ? opened.segment.chain : checkpoint!.begin.chain };
    const { groups, verdict } = scanSegment(manifest, entry, opened.segment, opened.image.bytes, start);
    return { ...opened, ...verdict, groups, verifiedFrom: isWhole ? 0 : from };
  } catch (error) {
    if (tolerated === undefined || !isDamage(error)) throw error;
    if (context.segments.last?.segmentId === entry.segmentId) context.segments.removeLast();
    return tolerated.scan(context, manifest, entry, checkpoint, from);
  }
}

/** The valid groups of a segment, and how far they are proven durable. */
function scanSegment(
  manifest: Manifest,
  entry: ManifestEntry,
  segment: Segment,
  bytes: Uint8Array,
  start: Pick<ManifestEntry, 'bytes' | 'chain'>,
): { groups: readonly CommittedGroup[]; verdict: TailVerdict } {
  const groups: CommittedGroup[] = [];
  const isActive = entry.state === SegmentState.active;
  const end = scanGroups(bytes, segment.seed, start.bytes, start.chain, (group) => groups.push(group));
  if (isActive && !manifest.clean) {
    return { groups, verdict: validateTail(segment, bytes, entry.bytes, groups, end) };
  }
  requireWhole(segment, entry, bytes, end);
  return { groups, verdict: { provenBytes: entry.bytes, tornBytes: 0 } };
}

/** Opens a segment and reads it from byte `from` on; without `from`, only its header. */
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
    read = readPart(context.fileSystem, path, from, entry, buffer);
  } catch (error) {
    const failure = wrapFailure(path, 'read', error);
    if (errorCode(failure.cause) !== 'ENOENT') throw failure;
    throw corrupt(path, 0, 'a segment that the manifest lists', 'no file', error);
  }
  const { bytes } = read;
  const { header } = requireValid(path, decodeSegmentHeader(bytes));
  if (!equalBytes(header.identity.storeId, manifest.identity.storeId)) {
    throw foreignFile(path, 'it is a segment of another store; restore the original file from a backup');
  }
  // Its predecessor may have been removed by compaction since.
  const follows =
    predecessor?.segmentId === header.predecessorId
      ? header.predecessorBytes === predecessor.bytes && header.predecessorChain === predecessor.chain
      : !manifest.segments.some((other) => other.segmentId === header.predecessorId);
  if (header.segmentId !== entry.segmentId || header.slot !== entry.slot || !follows) {
    throw corrupt(path, 0, 'the log segment that the manifest lists', 'a different segment');
  }
  const segment = options.context.segments.add(header, chainStart(bytes));
  segment.end(entry.state);
  // A file that is cut before the checkpoint hides whether groups followed.
  const isOpenEnded = entry.state === SegmentState.active && !manifest.clean;
  if (read.fileBytes < (from === undefined ? entry.bytes : isOpenEnded ? from : 0))
    throw corrupt(path, 0, `a file of at least ${entry.bytes} bytes`, 'a shorter file');
  return { segment, image: imageOf(bytes), bytesRead: read.bytesRead };
}

/** Checks a segment whose end the manifest states: it must be complete up to that end. */
function requireWhole(segment: Segment, entry: ManifestEntry, bytes: Uint8Array, end: ScanEnd): void {
  if (end.end !== entry.bytes || end.chain !== entry.chain) {
    throw corrupt(segment.path, end.end, end.expected, end.actual);
  }
  const excess = bytes.length - entry.bytes;
  if (entry.state === SegmentState.active && excess > 0) {
    throw corrupt(
      segment.path,
      entry.bytes,
      'the file to end where it did when the store was closed',
      `${excess} more bytes`,
    );
  }
}

function accept(segment: Segment, group: RecoveredGroup): void {
  segment.extend({
    bytes: group.end,
    chain: group.trailer.chain,
    lastSequence: group.trailer.lastSequence,
    recordCount: segment.recordCount + group.records.length,
    deleteCount: segment.deleteCount + group.deleteCount,
  });
}

interface PartialRead {
  /** The header, and the groups if they were asked for; undefined content in between. */
  readonly bytes: Uint8Array;
  readonly fileBytes: number;
  readonly bytesRead: number;
}

/** Reads the header of a segment, and its groups from byte `from` on. */
function readPart(
  fileSystem: FileSystem,
  path: string,
  from: number | undefined,
  entry: ManifestEntry,
  buffer: SegmentBuffer,
): PartialRead {
  const file = fileSystem.open(path, 'read');
  try {
    const fileBytes = file.size();
    const groupsEnd = entry.state === SegmentState.active ? fileBytes : entry.bytes;
    const bytes = buffer.take(
      Math.min(fileBytes, from === undefined ? SEGMENT_HEADER_BYTES : groupsEnd),
      from ?? 0,
    );
    const header = file.read(bytes.subarray(0, SEGMENT_HEADER_BYTES), 0);
    const start = Math.min(from ?? Infinity, bytes.length);
    const read = from === undefined ? 0 : file.read(bytes.subarray(start), start);
    if (entry.state === SegmentState.active)
      rereadEnd(fileSystem, path, bytes.subarray(0, start + read), start);
    return { bytes: bytes.subarray(0, start + read), fileBytes, bytesRead: header + read };
  } finally {
    file.close();
  }
}

/** The lists of groups and records take about so much of a segment's size in the heap. */
const SCAN_SHARE = 1 / 4;

/**
 * Reuses one buffer for segments that are read one after the other. With a new buffer for each, several would
 * stay in memory until V8 collects them, which is too much for a small container.
 */
class SegmentBuffer {
  readonly #requireMemory: (bytes: number) => void;
  #bytes = new Uint8Array();

  constructor(requireMemory: (bytes: number) => void) {
    this.#requireMemory = requireMemory;
  }

  /**
   * A buffer for a segment of `size` bytes, valid until the next call. It is not zeroed, since that would
   * take as long as reading; the caller only uses what it has read, from byte `from` on.
   */
  take(size: number, from: number): Uint8Array {
    const isNew = this.#bytes.length < size;
    if (isNew) this.keep();
    this.#requireMemory(Math.max(0, size - from) * ((isNew ? 1 : 0) + SCAN_SHARE));
    if (isNew) this.#bytes = new Uint8Array(Buffer.allocUnsafeSlow(size).buffer);
    return this.#bytes.subarray(0, size);
  }

  /** Leaves the last buffer to the caller for good. */
  keep(): void {
    this.#bytes = new Uint8Array();
  }
}
