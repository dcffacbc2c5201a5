/**
 * Writes a commit group: fills in the checksums of its records and its trailer, then writes it to the file
 * page by page. It needs only the image of the log, so any thread that sees the image can do it; doing it
 * twice writes the same bytes to the same place.
 */
import { crc32 } from '../base/crc32.ts';
import { PageWalk } from '../format/page-walk.ts';
import { COMMIT_TRAILER_BYTES, encodeCommitTrailer } from '../format/commit-trailer.ts';
import { isSealedCopy, sealRecord } from '../format/record.ts';
import { writeFile } from '../fs/checked-io.ts';
import type { File } from '../fs/file-system.ts';
import type { PageRing } from '../segment/page-ring.ts';

/** A group that accepts no more records; plain data. Offsets are bytes from the start of the segment. */
export interface ClosedGroup {
  readonly slot: number;
  /** Seed of the segment's checksums. */
  readonly seed: number;
  readonly start: number;
  readonly trailerOffset: number;
  readonly previousChain: number;
  readonly rewritten: boolean;
  readonly recordCount: number;
  readonly deleteCount: number;
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly highestVersion: number;
  readonly durableSegmentId: number;
  readonly durableBytes: number;
  /** Ids of the separate value files that belong to the group: from the first up to, but without, the end. */
  readonly firstValueId: number;
  readonly endValueId: number;
  /** The manifest that has to be completed before the group is written; 0 for none. */
  readonly newGeneration: number;
}

/** First byte behind a group. */
export function groupEnd(group: ClosedGroup): number {
  return group.trailerOffset + COMMIT_TRAILER_BYTES;
}

/** Whether the group has only deletes, and so frees space on a full device. */
export function isFreeing({ recordCount, deleteCount }: ClosedGroup): boolean {
  return deleteCount === recordCount;
}

/**
 * Writes a group whose pages are in memory and returns the chain value after it. Throws `STORAGE_NO_SPACE` or
 * `STORAGE_IO`; part of the group may then be in the file.
 */
export function writeGroup(ring: PageRing, file: File, group: ClosedGroup): number {
  const { slot, start, trailerOffset } = group;
  let chain = group.previousChain;
  for (const piece of pieces(ring.pageBytes, start, trailerOffset)) {
    const at = ring.atOffset(slot, piece.offset);
    sealRecords(ring, group.seed, at, piece.bytes, piece.offset);
    chain = crc32(ring.bytes.subarray(at, at + piece.bytes), chain);
  }
  encodeCommitTrailer(
    ring.bytes,
    ring.atOffset(slot, trailerOffset),
    { ...group, groupStart: start, groupBytes: trailerOffset - start, chain },
    group.seed,
  );
  for (const piece of pieces(ring.pageBytes, start, groupEnd(group))) {
    const at = ring.atOffset(slot, piece.offset);
    writeFile(file, ring.bytes.subarray(at, at + piece.bytes), piece.offset);
  }
  return chain;
}

/**
 * Fills in the checksums of the records in the `length` bytes at `at`, which lie at `position` of the
 * segment.
 */
function sealRecords(ring: PageRing, seed: number, at: number, length: number, position: number): void {
  const { bytes, view } = ring;
  const walk = new PageWalk(view, at, at + length);
  while (walk.nextRecord()) {
    if (!isSealedCopy(view, walk.at)) sealRecord(bytes, view, walk.at, seed, position + walk.at - at);
  }
}

/** Splits the range into runs that each lie in one page. */
export function* pieces(
  pageBytes: number,
  start: number,
  end: number,
): Generator<{ offset: number; bytes: number }, void, undefined> {
  for (let offset = start; offset < end;) {
    const bytes = Math.min(end - offset, pageBytes - (offset % pageBytes));
    yield { offset, bytes };
    offset += bytes;
  }
}
