/**
 * Finds files that no manifest and no record refers to. Most are leftovers of an interrupted step; but some
 * prove that a manifest was lost, and then the store is refused.
 */
import { errorCode } from '@htkv/base';
import { equalBytes } from '@htkv/base/internal';

import { corrupt, foreignFile, REMOVED_FILE_CODES } from '../base/failure.ts';
import { CHECKPOINT_HEADER_BYTES } from '../format/checkpoint.ts';
import { decodeFileHeader, FileKind } from '../format/file-header.ts';
import { storeFileName } from '../format/file-names.ts';
import type { Manifest } from '../format/manifest.ts';
import { orderFileId } from '../format/order.ts';
import { decodeSegmentHeader, SEGMENT_HEADER_BYTES, segmentSeed } from '../format/segment-header.ts';
import { VALUE_HEADER_BYTES } from '../format/value-header.ts';
import { readWhole, removeQuietly } from '../fs/checked-io.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { readStartAround } from '../fs/read-around.ts';
import type { DirectoryScan } from '../segment/directory-scan.ts';
import { findTrailers } from '../segment/group-scanner.ts';

export interface OrphanSearch {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly scan: DirectoryScan;
  /** Undefined if a store is to be created; then there are no segments and no values. */
  readonly manifest: Manifest | undefined;
  readonly recovered: { readonly valueIds: ReadonlySet<number>; readonly valuesKeptBelow: number };
  /** The checkpoint with which recovery began; 0 for none. */
  readonly checkpointId: number;
  /** Why a newer manifest is invalid, if there is one. */
  readonly damaged: unknown;
}

/**
 * Names of the files to remove. Throws `STORAGE_CORRUPT` (with the invalid newer manifest as its cause),
 * `STORAGE_FOREIGN_FILE` or the file system's error.
 */
export function findOrphans(search: OrphanSearch): string[] {
  const { scan, manifest, recovered } = search;
  const names: string[] = [];
  if (manifest === undefined) return names;
  const add = (kind: 'segment' | 'value' | 'checkpoint', id: number): void => {
    try {
      if (kind === 'segment') validateUnlistedSegment(search, manifest, id);
      else validateUnused(search, manifest, kind, id);
      names.push(storeFileName(kind, id));
    } catch (error) {
      // A sync that has outlasted the last engine may still hold a file that it removed. A newer segment has to be read.
      const isNewer = kind === 'segment' && id >= manifest.nextSegmentId;
      if (isNewer || !REMOVED_FILE_CODES.includes(errorCode(error))) throw error;
    }
  };
  const listed = new Set(manifest.segments.map((segment) => segment.segmentId));
  for (const segmentId of scan.segments) if (!listed.has(segmentId)) add('segment', segmentId);
  for (const valueId of scan.values) {
    // Records before the checkpoint were not read, so their values are kept until the whole log is read
    // again.
    if (!recovered.valueIds.has(valueId) && valueId >= recovered.valuesKeptBelow) add('value', valueId);
  }
  const inUse = [search.checkpointId, manifest.checkpointId];
  const kept = new Set([...inUse, ...inUse.map(orderFileId)]);
  for (const checkpointId of scan.checkpoints) if (!kept.has(checkpointId)) add('checkpoint', checkpointId);
  return names;
}

/** Removes orphans. Files that cannot be removed now are removed by a later open. */
export function removeOrphans(fileSystem: FileSystem, directory: string, names: readonly string[]): void {
  for (const name of names) removeQuietly(fileSystem, fileSystem.join(directory, name));
}

/**
 * Checks a segment that no manifest lists. Data is written to a segment only after a durable manifest lists
 * it, except for records that recovery rewrites, which are flagged: any other group proves that a newer
 * manifest was lost.
 */
function validateUnlistedSegment(search: OrphanSearch, manifest: Manifest, segmentId: number): void {
  const { fileSystem, directory, damaged } = search;
  const path = fileSystem.join(directory, storeFileName('segment', segmentId));
  // The manifest has dropped such a segment, so damage in it costs nothing.
  const isObsolete = segmentId < manifest.nextSegmentId;
  const bytes = isObsolete
    ? readStartAround(fileSystem, path, SEGMENT_HEADER_BYTES)
    : readWhole(fileSystem, path);
  const reading = decodeSegmentHeader(bytes);
  if (reading.kind === 'damaged') {
    // A header is durable before anything is written after it: only a file without more than that was being
    // created.
    if (isObsolete || bytes.length <= SEGMENT_HEADER_BYTES) return;
    throw corrupt(path, 0, reading.expected, reading.actual, damaged);
  }
  const { header } = reading;
  if (!equalBytes(header.identity.storeId, manifest.identity.storeId)) {
    throw foreignFile(path, 'it is a segment of another store; move it out of the directory');
  }
  if (isObsolete) return;
  const trailers = findTrailers(bytes, segmentSeed(header), SEGMENT_HEADER_BYTES);
  if (trailers.some((trailer) => !trailer.rewritten)) {
    throw corrupt(
      path,
      0,
      'this log file to be listed in the manifest',
      'no valid manifest that lists it',
      damaged,
    );
  }
}

/**
 * Checks a value without a record, or a checkpoint that no manifest lists: it was being written, or is no longer needed,
 * unless it belongs to another store.
 */
function validateUnused(
  { fileSystem, directory }: OrphanSearch,
  manifest: Manifest,
  kind: 'value' | 'checkpoint',
  id: number,
): void {
  const path = fileSystem.join(directory, storeFileName(kind, id));
  const headerBytes = kind === 'value' ? VALUE_HEADER_BYTES : CHECKPOINT_HEADER_BYTES;
  const reading = decodeFileHeader(
    readStartAround(fileSystem, path, headerBytes),
    FileKind[kind],
    headerBytes,
  );
  if (reading.kind === 'damaged') return;
  if (!equalBytes(reading.identity.storeId, manifest.identity.storeId)) {
    throw foreignFile(path, `it is a ${kind} file of another store; move it out of the directory`);
  }
}
