/**
 * Reads a checkpoint: validates it, checks that it belongs to the log that the manifest lists, and loads its
 * cells into the index. Any mismatch is thrown as corruption, and the caller reads the log instead.
 */
import { CodedError } from '@htkv/base';

import { corrupt, wrapFailure } from '../base/failure.ts';
import { finished } from '../base/steps.ts';
import {
  readCheckpointBlocks,
  readCheckpointHeader,
  readCheckpointSegments,
} from '../checkpoint/checkpoint-validator.ts';
import { AddressSpace } from '../format/address.ts';
import type { CheckpointHeader, CheckpointSegment } from '../format/checkpoint.ts';
import type { Manifest, ManifestEntry } from '../format/manifest.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { pathOf, type StoreDirectory } from '../fs/checked-io.ts';
import { CheckedFile } from '../segment/checked-file.ts';
import type { IndexBuilder } from './index-builder.ts';

/** A loaded checkpoint, apart from its cells. */
export interface LoadedCheckpoint {
  readonly header: CheckpointHeader;
  readonly path: string;
  readonly fileBytes: number;
  /** Whether compaction has removed segments since, and perhaps keys with them. */
  readonly isCompactedSince: boolean;
}

/**
 * Loads a checkpoint into an empty index. Throws `STORAGE_CORRUPT`, `STORAGE_FORMAT_UNSUPPORTED` or
 * `STORAGE_IO`.
 *
 * With `isRemainder`, it loads what is left of a checkpoint that compaction has outdated: the cells that point into the remaining
 * log before its begin. Any other key has a record after the begin, or was dropped. The key counts are then unknown.
 */
export function loadCheckpoint(
  source: StoreDirectory,
  manifest: Manifest,
  checkpointId: number,
  index: IndexBuilder,
  isRemainder = false,
): LoadedCheckpoint {
  const path = pathOf(source, 'checkpoint', checkpointId);
  let file: CheckedFile | undefined;
  try {
    file = new CheckedFile(source.fileSystem.open(path, 'read'));
    const fileBytes = file.size();
    const header = readCheckpointHeader(file, checkpointId, manifest.identity.storeId)!;
    const segments = finished(readCheckpointSegments(file, header))!;
    requireSameLog(path, header, segments, manifest);
    const present = new Set(manifest.segments.map(({ segmentId }) => segmentId));
    const isCompactedSince = segments.some(({ segmentId }) => !present.has(segmentId));
    if (!isRemainder) requireNeededSegments(path, header, segments, manifest);
    else if (!isCompactedSince)
      throw corrupt(path, 0, 'a checkpoint that is intact, although outdated', 'an unusable one');
    const covered = (isRemainder ? segmentsBefore(header.begin, segments) : segments).filter(
      ({ segmentId }) => present.has(segmentId),
    );
    index.expectCheckpoint(header);
    for (const { slot, garbageUnits } of covered) index.expectGarbage(slot, garbageUnits);
    const limits = limitsOf(covered, manifest);
    const addCells = (words: Int32Array, cells: number, offset: number): void => {
      if (areInLog(words, cells, limits)) index.addCells(words, cells);
      else if (isRemainder) index.addCells(words, keepInLog(words, cells, limits));
      else if (isCompactedSince) throw outdated(path, 'a segment is gone');
      else
        throw corrupt(path, offset, 'index entries that point into the log', 'one that points past its end');
    };
    finished(readCheckpointBlocks(file, header, addCells));
    return {
      header: isRemainder ? { ...header, end: header.begin } : header,
      path,
      fileBytes,
      isCompactedSince,
    };
  } catch (error) {
    throw wrapFailure(path, 'read', error);
  } finally {
    file?.close();
  }
}

/**
 * Checks that the checkpoint was made of the log that the manifest lists: everything before its begin is
 * unchanged, and the log is durable up to its end.
 */
function requireSameLog(
  path: string,
  { begin, end }: CheckpointHeader,
  segments: readonly CheckpointSegment[],
  manifest: Manifest,
): void {
  const known = new Map(segments.map((segment) => [segment.segmentId, segment]));
  const refuse = (actual: string): Error =>
    corrupt(path, 0, 'a checkpoint that matches the segment files', actual);
  const isOrdered = begin.segmentId < end.segmentId || begin.bytes <= end.bytes;
  if (begin.segmentId > end.segmentId || !isOrdered)
    throw refuse('a checkpoint whose end position is before its start');
  for (const entry of manifest.segments) {
    const segment = known.get(entry.segmentId);
    if (segment === undefined) {
      if (entry.segmentId <= end.segmentId) throw refuse('one that omits a segment');
      continue;
    }
    if (segment.slot !== entry.slot || segment.bytes > entry.bytes)
      throw refuse('one for different segments');
    if (entry.segmentId < begin.segmentId && !isUnchanged(segment, entry))
      throw refuse('one for different segments');
    if (entry.segmentId === begin.segmentId && begin.bytes > entry.bytes)
      throw refuse('a checkpoint of a longer segment');
    if (entry.segmentId === end.segmentId && end.bytes > entry.bytes)
      throw refuse('a checkpoint of a longer log');
  }
}

/** Segments before the begin of a checkpoint may have been removed since, if no cell points into them and all keys have a cell. */
function requireNeededSegments(
  path: string,
  { begin, end, isPartial }: CheckpointHeader,
  segments: readonly CheckpointSegment[],
  manifest: Manifest,
): void {
  // A partial checkpoint lacks the cells of some keys, so it does not say in which segments their records
  // are. Outdated cells are brought up to date along chains of records, which a missing segment would break.
  const needed = segments.filter(({ segmentId }) => isPartial === 1 || segmentId > begin.segmentId);
  for (const { segmentId } of [begin, ...needed, end]) {
    if (!manifest.segments.some((entry) => entry.segmentId === segmentId))
      throw outdated(path, 'a segment is gone');
  }
  // A record that replaces one in a removed later segment does not say whether its key is among those without a cell.
  const later = manifest.segments.filter(({ segmentId }) => segmentId > end.segmentId);
  if (isPartial === 1 && later.some(({ segmentId }, index) => segmentId !== end.segmentId + 1 + index))
    throw outdated(path, 'a later segment is gone');
}

/** The refusal of a checkpoint that is valid, but older than a compaction. It only reaches the report of recovery. */
function outdated(path: string, reason: string): CodedError {
  return new CodedError(
    'STORAGE_CORRUPT',
    `the checkpoint ${path} is not used, because ${reason} after a compaction; no action is needed`,
  );
}

function isUnchanged(segment: CheckpointSegment, entry: ManifestEntry): boolean {
  return (
    segment.bytes === entry.bytes &&
    segment.chain === entry.chain &&
    segment.recordCount === entry.recordCount &&
    segment.deleteCount === entry.deleteCount
  );
}

/** Where cells may point: into each slot, up to its length in bytes. */
interface Limits {
  readonly addresses: AddressSpace;
  readonly bytesBySlot: Int32Array;
}

function limitsOf(segments: readonly CheckpointSegment[], manifest: Manifest): Limits {
  const addresses = new AddressSpace(manifest.alignmentLog2);
  const bytesBySlot = new Int32Array(addresses.slotCount);
  for (const { slot, bytes } of segments) bytesBySlot[slot] = bytes;
  return { addresses, bytesBySlot };
}

function segmentsBefore(
  begin: CheckpointHeader['begin'],
  segments: readonly CheckpointSegment[],
): CheckpointSegment[] {
  return segments
    .filter(({ segmentId }) => segmentId <= begin.segmentId)
    .map((segment) => (segment.segmentId === begin.segmentId ? { ...segment, bytes: begin.bytes } : segment));
}

/** Moves the cells that are within the limits to the front, and returns their number. */
function keepInLog(words: Int32Array, cells: number, limits: Limits): number {
  let kept = 0;
  for (let word = 0; word < cells * 2; word += 2) {
    const cell = words.subarray(word, word + 2);
    if (areInLog(cell, 1, limits)) words.set(cell, 2 * kept++);
  }
  return kept;
}

/** Whether all cells have a key, and point between the header of their segment and its limit. */
function areInLog(words: Int32Array, cells: number, { addresses, bytesBySlot }: Limits): boolean {
  for (let word = 0; word < cells * 2; word += 2) {
    const hash = words[word]!;
    const address = words[word + 1]!;
    const offset = addresses.offsetOf(address);
    const isInLog = offset >= SEGMENT_HEADER_BYTES && offset < bytesBySlot[addresses.slotOf(address)]!;
    if (!isInLog || hash === 0 || hash === -1) return false;
  }
  return true;
}
