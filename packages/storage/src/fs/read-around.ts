/** Reads a file that has bad sectors: a read that touches one fails as a whole. */
import { isBadSector } from '../base/failure.ts';
import type { File, Files } from './file-system.ts';

export const SECTOR_BYTES = 512;

export interface ReadAround {
  /** Bytes up to the end of the file or of the target, bad sectors included. */
  readonly filled: number;
  /** The last bad sector: its error, and where it ends in the file. */
  readonly bad: { readonly error: unknown; readonly end: number } | undefined;
}

/** Fills `target` from `offset` on, with zeros for bad sectors. Throws any other error of the file system. */
export function readAround(file: Pick<File, 'read'>, target: Uint8Array, offset: number): ReadAround {
  try {
    return { filled: file.read(target, offset), bad: undefined };
  } catch (error) {
    if (!isBadSector(error)) throw error;
    const end = offset + target.length;
    const [first, last] = [Math.floor(offset / SECTOR_BYTES), Math.floor((end - 1) / SECTOR_BYTES)];
    if (first >= last) return { filled: target.fill(0).length, bad: { error, end } };
    const half = Math.ceil((first + last) / 2) * SECTOR_BYTES - offset;
    const lower = readAround(file, target.subarray(0, half), offset);
    const upper = readAround(file, target.subarray(half), offset + half);
    return { filled: lower.filled + upper.filled, bad: upper.bad ?? lower.bad };
  }
}

/**
 * Reads the start of a record, and as much more as fits `target`. Before a bad sector it reads only to the end of the first
 * sector, since the record may end there. Returns the number of bytes read.
 */
export function readRecordStart(file: Pick<File, 'read'>, target: Uint8Array, offset: number): number {
  try {
    return file.read(target, offset);
  } catch (error) {
    if (!isBadSector(error)) throw error;
    return file.read(target.subarray(0, SECTOR_BYTES - (offset % SECTOR_BYTES)), offset);
  }
}

/** All bytes of a file, and zeros up to `bytesMin`. Throws the errors of the file system, except for bad sectors. */
export function readWholeAround(
  files: Files,
  path: string,
  bytesMin = 0,
): ReadAround & { readonly bytes: Uint8Array } {
  const file = files.open(path, 'read');
  try {
    const size = file.size();
    const bytes = new Uint8Array(Math.max(size, bytesMin));
    return { ...readAround(file, bytes.subarray(0, size), 0), bytes };
  } finally {
    file.close();
  }
}

/** Up to `count` bytes from the start of a file. Throws as {@link readWholeAround} does. */
export function readStartAround(files: Files, path: string, count: number): Uint8Array {
  const file = files.open(path, 'read');
  try {
    const bytes = new Uint8Array(count);
    return bytes.subarray(0, readAround(file, bytes, 0).filled);
  } finally {
    file.close();
  }
}
