/** Reads a whole segment file for tools that show or check it: header, groups, records and footer. */
import { wrapFailure } from '../base/failure.ts';
import { COMMIT_TRAILER_BYTES } from '../format/commit-trailer.ts';
import { requireValid } from '../format/file-header.ts';
import { storeFileName } from '../format/file-names.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import {
  decodeRecordHeader,
  isValidRecord,
  itemBytes,
  RECORD_HEADER_BYTES,
  recordKey,
  recordPointer,
  RecordType,
  recordValue,
  type RecordHead,
  type ValuePointer,
} from '../format/record.ts';
import { decodeSegmentFooter, SEGMENT_FOOTER_BYTES, type SegmentFooter } from '../format/segment-footer.ts';
import {
  chainStart,
  decodeSegmentHeader,
  SEGMENT_HEADER_BYTES,
  segmentSeed,
  type SegmentHeader,
} from '../format/segment-header.ts';
import { readWhole } from '../fs/checked-io.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { findTrailers, scanGroups, type CommittedGroup, type ScanEnd } from '../segment/group-scanner.ts';
import { rereadEnd } from '../segment/preallocation.ts';

/** A record in its segment. Key and value are borrowed from the bytes of the segment. */
export interface PlacedRecord {
  readonly offset: number;
  /** Length of the record in the segment. */
  readonly bytes: number;
  readonly head: RecordHead;
  readonly key: Uint8Array;
  /** `undefined` for a delete, or if the value is stored in a separate file. */
  readonly value: Uint8Array | undefined;
  readonly pointer: ValuePointer | undefined;
  /** Whether the record's checksum is valid. */
  readonly isSound: boolean;
}

export interface SegmentReading {
  readonly path: string;
  readonly header: SegmentHeader;
  readonly seed: number;
  readonly bytes: Uint8Array;
  readonly walk: SegmentWalk;
  readonly footer: SegmentFooter | undefined;
}

/** Reads a whole segment. Throws `STORAGE_CORRUPT` if its header is invalid, or `STORAGE_IO`. */
export function readSegment(fileSystem: FileSystem, directory: string, segmentId: number): SegmentReading {
  const path = fileSystem.join(directory, storeFileName('segment', segmentId));
  let bytes: Uint8Array;
  try {
    bytes = readWhole(fileSystem, path);
    rereadEnd(fileSystem, path, bytes);
  } catch (error) {
    throw wrapFailure(path, 'read', error);
  }
  const { header } = requireValid(path, decodeSegmentHeader(bytes));
  const seed = segmentSeed(header);
  const footer = decodeSegmentFooter(bytes.subarray(-SEGMENT_FOOTER_BYTES), seed);
  // The footer is not part of the log, and would look like damage at its end.
  const body = footer?.segmentId === header.segmentId ? bytes.subarray(0, footer.bodyBytes) : bytes;
  const walk = walkSegment(body, seed, SEGMENT_HEADER_BYTES, chainStart(bytes));
  return { path, header, seed, bytes, walk, footer };
}

/** The record at `offset`, valid or not; `undefined` if there is none. */
export function recordAt({ bytes, seed }: SegmentReading, offset: number): PlacedRecord | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (offset < SEGMENT_HEADER_BYTES || offset % UNIT_BYTES !== 0) return undefined;
  if (offset + RECORD_HEADER_BYTES > bytes.length) return undefined;
  const header = decodeRecordHeader(view, offset);
  if (header === undefined) return undefined;
  const isInline = header.type === RecordType.set && !header.separated;
  return {
    offset,
    bytes: itemBytes(view, offset),
    head: header,
    key: recordKey(bytes, offset, header),
    value: isInline ? recordValue(bytes, offset, header) : undefined,
    pointer: header.separated ? recordPointer(view, offset, header) : undefined,
    isSound: isValidRecord(bytes, view, offset, seed, offset),
  };
}

/** The records of the groups that end at or before `end`, in log order. */
export function* recordsOf(
  reading: SegmentReading,
  end: number = Number.POSITIVE_INFINITY,
): Generator<PlacedRecord, void, undefined> {
  for (const group of reading.walk.groups) {
    if (group.end > end) return;
    for (const offset of group.records) {
      const record = recordAt(reading, offset);
      if (record !== undefined) yield record;
    }
  }
}

/** Bytes from `start` up to `end` that are not part of an unbroken chain of groups. */
export interface BrokenStretch {
  readonly start: number;
  readonly end: number;
  readonly expected: string;
  readonly actual: string;
  /** Offsets of the records in it that match their own checksums. */
  readonly records: readonly number[];
}

export interface SegmentWalk {
  readonly groups: readonly CommittedGroup[];
  /** Damaged parts that are followed by more of the log. */
  readonly broken: readonly BrokenStretch[];
  /** How the last unbroken sequence of groups ended. */
  readonly end: ScanEnd;
  /** Offsets of valid records after that end; nothing proves that they were committed. */
  readonly strayRecords: readonly number[];
}

/**
 * Reads a segment to its end despite damage. Where the chain of groups breaks, it continues at the next
 * trailer with a valid checksum, and verifies the records in between one by one. For tools that examine a
 * store from outside; a running store stops at the first invalid byte.
 *
 * `bytes` is the whole segment; `start` and `chain` are the offset and chain value after its header.
 * O(bytes).
 */
function walkSegment(bytes: Uint8Array, seed: number, start: number, chain: number): SegmentWalk {
  const groups: CommittedGroup[] = [];
  const broken: BrokenStretch[] = [];
  let end = scanGroups(bytes, seed, start, chain, (group) => groups.push(group));
  while (end.kind === 'bad') {
    const [next] = findTrailers(bytes, seed, end.end, 1);
    if (next === undefined) break;
    const after = next.offset + COMMIT_TRAILER_BYTES;
    const { expected, actual } = end;
    const records = validRecords(bytes, seed, end.end, next.offset);
    broken.push({ start: end.end, end: after, expected, actual, records });
    end = scanGroups(bytes, seed, after, next.chain, (group) => groups.push(group));
  }
  return { groups, broken, end, strayRecords: validRecords(bytes, seed, end.end, bytes.length) };
}

/**
 * Offsets of the valid records. Checks every unit, because lengths cannot be trusted, but skips over valid
 * records.
 */
function validRecords(bytes: Uint8Array, seed: number, from: number, end: number): number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const found: number[] = [];
  for (let offset = from; offset + UNIT_BYTES <= end;) {
    const isRecord = isValidRecord(bytes, view, offset, seed, offset);
    if (isRecord) found.push(offset);
    offset += isRecord ? itemBytes(view, offset) : UNIT_BYTES;
  }
  return found;
}
