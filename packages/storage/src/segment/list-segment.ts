/**
 * Completes a manifest before the next group is written: the one that lists a new segment, or records that a
 * closed store is written to again. The thread that needed it has written it, and the header of a new
 * segment, without a single sync, and it is still unfinished: its checksum is inverted. The steps, in this
 * order:
 *
 * 1. the previous segment and the header of the new one are durable, and so are the names of both new files;
 * 2. the manifest gets its checksum, and is durable.
 *
 * Everything is read, checked and written again before it is synced, since a sync does not report every error
 * of writes through another file handle. So it can also be repeated, by several threads at once.
 */
import { crc32 } from '../base/crc32.ts';
import { ioFailure } from '../base/failure.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import {
  openFile,
  pathOf,
  readFile,
  syncDirectory,
  syncFile,
  writeFile,
  type StoreDirectory,
} from '../fs/checked-io.ts';
import type { File, Files } from '../fs/file-system.ts';
import { systemError } from '../fs/system-error.ts';

/**
 * `file` is the segment's file, open for writing. `chain` is the
 * checksum of its header if that is new, and `generation` that of the manifest. `unsyncedId` is the previous segment
 * if it has ended without a sync. Throws `STORAGE_NO_SPACE` or
 * `STORAGE_IO`.
 */
export function listSegment(
  store: StoreDirectory<Files>,
  file: File,
  chain: number | undefined,
  generation: number,
  unsyncedId = 0,
): void {
  if (unsyncedId !== 0) {
    const previous = openFile(store.fileSystem, pathOf(store, 'segment', unsyncedId), 'write');
    try {
      syncFile(previous);
    } finally {
      previous.close();
    }
  }
  if (chain !== undefined) {
    writeHeaderAgain(file, chain);
    syncFile(file);
  }
  syncDirectory(store.fileSystem, store.directory);
  const manifest = openFile(store.fileSystem, pathOf(store, 'manifest', generation), 'write');
  try {
    completeManifest(manifest);
    syncFile(manifest);
  } finally {
    manifest.close();
  }
}

/** The checksum of a segment's header, if none of its groups is written yet: then the header may not be durable. */
export function newHeaderChain(bytes: number, chain: number): number | undefined {
  return bytes === SEGMENT_HEADER_BYTES ? chain : undefined;
}

/** Writes the header of a segment again before a sync, since another thread may have written it. */
export function writeHeaderAgain(file: File, chain: number): void {
  const header = new Uint8Array(SEGMENT_HEADER_BYTES);
  readFile(file, header, 0);
  if (lastWord(header).getUint32(0, true) !== chain || !isSealed(header)) throw changed(file);
  writeFile(file, header, 0);
}

function completeManifest(file: File): void {
  const bytes = new Uint8Array(file.size());
  readFile(file, bytes, 0);
  if (isUnfinished(bytes)) invertChecksum(bytes);
  else if (!isSealed(bytes)) throw changed(file);
  writeFile(file, bytes, 0);
}

/** Turns a valid manifest into an unfinished one, or the reverse. */
export function invertChecksum(manifest: Uint8Array): void {
  const checksum = lastWord(manifest);
  checksum.setUint32(0, ~checksum.getUint32(0, true), true);
}

/** Whether the bytes are an unfinished manifest: one whose checksum is inverted. */
export function isUnfinished(manifest: Uint8Array): boolean {
  const inverted = manifest.slice();
  if (inverted.length >= 4) invertChecksum(inverted);
  return isSealed(inverted);
}

/** Whether bytes end with their own checksum. */
function isSealed(bytes: Uint8Array): boolean {
  if (bytes.length < 4) return false;
  return crc32(bytes.subarray(0, bytes.length - 4)) === lastWord(bytes).getUint32(0, true);
}

function lastWord(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset + bytes.length - 4, 4);
}

function changed(file: File): Error {
  return ioFailure(file.path, 'write', systemError('EIO', 'read', file.path, 'its checksum has changed'));
}
