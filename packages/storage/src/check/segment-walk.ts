/**
 * Reads a segment to its end despite damage. Where the chain of groups breaks, it continues at the next
 * trailer with a valid checksum, and verifies the records in between one by one. For tools that examine a
 * store from outside; a running store stops at the first invalid byte.
 */
import { COMMIT_TRAILER_BYTES } from '../format/commit-trailer.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import { isValidRecord, itemBytes } from '../format/record.ts';
import { findTrailers, scanGroups, type CommittedGroup, type ScanEnd } from '../segment/group-scanner.ts';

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
  /** Offsets of valid records behind that end; nothing proves that they were committed. */
  readonly strayRecords: readonly number[];
}

/** `bytes` is the whole segment; `start` and `chain` are those behind its header. O(bytes). */
export function walkSegment(bytes: Uint8Array, seed: number, start: number, chain: number): SegmentWalk {
  const groups: CommittedGroup[] = [];
  const broken: BrokenStretch[] = [];
  let end = scanGroups(bytes, seed, start, chain, (group) => groups.push(group));
  while (end.kind === 'bad') {
    const [next] = findTrailers(bytes, seed, end.end, 1);
    if (next === undefined) break;
    const behind = next.offset + COMMIT_TRAILER_BYTES;
    const { expected, actual } = end;
    const records = soundRecords(bytes, seed, end.end, next.offset);
    broken.push({ start: end.end, end: behind, expected, actual, records });
    end = scanGroups(bytes, seed, behind, next.chain, (group) => groups.push(group));
  }
  return { groups, broken, end, strayRecords: soundRecords(bytes, seed, end.end, bytes.length) };
}

/** Checks every unit, because lengths cannot be trusted, but skips over valid records. */
function soundRecords(bytes: Uint8Array, seed: number, from: number, end: number): number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const found: number[] = [];
  for (let offset = from; offset + UNIT_BYTES <= end;) {
    const isRecord = isValidRecord(bytes, view, offset, seed, offset);
    if (isRecord) found.push(offset);
    offset += isRecord ? itemBytes(view, offset) : UNIT_BYTES;
  }
  return found;
}
