/**
 * Filler after the last group of the active segment. A group that overwrites it changes neither the length of the file nor its
 * blocks, so its sync needs no commit of the file system's journal, and takes a third less time.
 *
 * The filler is neither 0x00 nor 0xff, which is what lost sectors read as. So it is never confused with lost commits.
 */
import { equalBytes } from '@htkv/base/internal';

import { isNoSpaceFailure } from '../base/failure.ts';
import { COMMIT_TRAILER_BYTES } from '../format/commit-trailer.ts';
import { writeFile } from '../fs/checked-io.ts';
import type { File, Files } from '../fs/file-system.ts';
import { readAround } from '../fs/read-around.ts';

/** A segment gets as much filler as it has bytes, from the first of these sizes on and up to the second. */
export const FILLER_BYTES_MIN: number = 16 * 1024;
export const FILLER_BYTES_MAX: number = 128 * 1024;
/** Larger groups would use the filler up too soon to make up for writing it. */
export const FILLED_GROUP_BYTES_MAX: number = 48 * 1024;

/** As the header of an item, it states a length beyond the end of the filler, at which every version stops reading. */
const FILLER = 0x5a;
const BLOCK_BYTES = 4096;
const PIECE = new Uint8Array(4 * BLOCK_BYTES).fill(FILLER);

/** Writes filler from the end of the groups to `length`, or as far as the device has space. No other thread may write to it meanwhile. */
export function writeFiller(file: File, groupsEnd: number, length: number, groupBytes: number): void {
  // The system caches each piece as one page, which every sync of a group in it has to walk.
  const pieceBytes = groupBytes < BLOCK_BYTES ? BLOCK_BYTES : PIECE.length;
  try {
    for (let offset = groupsEnd; offset < length;) {
      const bytes = Math.min(length - offset, pieceBytes - (offset % pieceBytes));
      writeFile(file, PIECE.subarray(0, bytes), offset);
      offset += bytes;
    }
  } catch (error) {
    if (!isNoSpaceFailure(error)) throw error;
  }
}

/**
 * Makes the end of `bytes`, a segment that was read from `start` on, show the file at one moment. Another process may be
 * overwriting its filler, and a group after filler that was read earlier would look like damage. So that part is read until it stays
 * the same, which it does at the latest when the writer has passed it. Throws the errors of the file system.
 */
export function rereadEnd(files: Files, path: string, bytes: Uint8Array, start = 0): void {
  if (bytes.length < FILLER_BYTES_MIN) return;
  const offset = Math.max(start, bytes.length - FILLER_BYTES_MAX);
  const end = bytes.subarray(offset);
  const file = files.open(path, 'read');
  try {
    // Each read that differs has met another group.
    for (let reads = 0; reads <= FILLER_BYTES_MAX / COMMIT_TRAILER_BYTES; reads += 1) {
      const again = new Uint8Array(end);
      if (readAround(file, again, offset).bad !== undefined || equalBytes(again, end)) return;
      end.set(again);
    }
  } finally {
    file.close();
  }
}

/** The length of a segment whose groups end at `groupsEnd`, without the filler at its end, which is not a torn write. */
export function lengthBeforeFiller(bytes: Uint8Array, groupsEnd: number): number {
  if (groupsEnd < FILLER_BYTES_MIN) return bytes.length;
  return groupsEnd + bytes.subarray(groupsEnd).findLastIndex((byte) => byte !== FILLER) + 1;
}
