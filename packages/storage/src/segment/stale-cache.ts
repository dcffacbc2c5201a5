/**
 * Refuses a writer whose mount shows a file as it was before another mount changed it. Recovery would take the old end for the
 * end of the log, and cut off acknowledged writes. Such a cache cannot be dropped from here, but a direct read gets past it.
 *
 * Only the ends of files are compared: a file changes by growing, or where its zeros are overwritten. The names in the directory
 * are current, since the writer has just made its `LOCK` there.
 */
import { CodedError, errorCode } from '@htkv/base';
import { equalBytes } from '@htkv/base/internal';

import { REMOVED_FILE_CODES } from '../base/failure.ts';
import { storeFileName } from '../format/file-names.ts';
import type { File, Files, LockClaim } from '../fs/file-system.ts';
import type { DirectoryScan } from './directory-scan.ts';
import { FILLER_BYTES_MAX } from './preallocation.ts';

const BLOCK_BYTES = 4096;
/** FUSE splits longer reads at offsets that are not aligned. */
const READ_BYTES = 64 * 1024;

/** Throws `STORAGE_STALE_CACHE` for a manifest or segment, or an error of the system. Reads nothing on a local file system. */
export function refuseStaleLog(
  files: Files,
  directory: string,
  scan: DirectoryScan,
  claim: LockClaim | undefined,
): void {
  const names = [
    ...Array.from(scan.manifests, (id) => storeFileName('manifest', id)),
    ...Array.from(scan.segments, (id) => storeFileName('segment', id)),
  ];
  for (const name of names) refuseStaleFile(files, files.join(directory, name), claim);
}

/** The same for one file, which may be missing. Does nothing without a claim, since a writer may be changing the file then. */
export function refuseStaleFile(files: Files, path: string, claim: LockClaim | undefined): void {
  if (claim?.isLocal !== false || !isStale(files, path)) return;
  throw new CodedError(
    'STORAGE_STALE_CACHE',
    `this mount has a stale copy of ${path}, which was changed through another mount; ` +
      'remount it, or open the store where it was last written',
    { details: { path } },
  );
}

function isStale(files: Files, path: string): boolean {
  let file: File | undefined;
  try {
    file = files.open(path, 'read');
    return endDiffers(files, file);
  } catch (error) {
    // Recovery reports these, or gets past them.
    if ([...REMOVED_FILE_CODES, 'EIO'].includes(errorCode(error))) return false;
    throw error;
  } finally {
    file?.close();
  }
}

function endDiffers(files: Files, file: File): boolean {
  const size = file.size();
  const [cached, direct] = [new Uint8Array(READ_BYTES), new Uint8Array(READ_BYTES)];
  // FUSE only reads beyond the size that it has cached if the read begins before that.
  const lastBlock = Math.floor((size - 1) / BLOCK_BYTES) * BLOCK_BYTES;
  const first = Math.max(0, size - FILLER_BYTES_MAX);
  for (let start = lastBlock; start + READ_BYTES > first; start -= READ_BYTES) {
    const offset = Math.max(0, start);
    const shown = cached.subarray(0, file.read(cached, offset));
    const count = files.readUncached?.(file.path, direct, offset);
    if (count === undefined) return false;
    if (!equalBytes(shown, direct.subarray(0, count))) return true;
  }
  return false;
}
