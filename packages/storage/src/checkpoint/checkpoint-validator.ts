/** Reads and validates the three parts of a checkpoint file, for recovery, for checks and for tools that show it. */
import { equalBytes } from '@htkv/base/internal';

import {
  checkCheckpointBlock,
  CHECKPOINT_BLOCK_CELLS,
  CHECKPOINT_BLOCK_END_BYTES,
  CHECKPOINT_CELL_BYTES,
  CHECKPOINT_HEADER_BYTES,
  checkpointBlocks,
  checkpointCellsBytes,
  checkpointSeed,
  decodeCheckpointHeader,
  decodeCheckpointSegments,
  type CheckpointHeader,
  type CheckpointSegment,
} from '../format/checkpoint.ts';
import { newImage } from '../format/page-walk.ts';
import type { CheckedFile } from '../segment/checked-file.ts';

/** Reads the header; undefined if it is invalid, or not that of this checkpoint. */
export function readCheckpointHeader(
  file: CheckedFile,
  checkpointId: number,
  storeId: Uint8Array,
): CheckpointHeader | undefined {
  const bytes = file.read(new Uint8Array(CHECKPOINT_HEADER_BYTES), 0);
  const header = bytes && file.decoded(() => decodeCheckpointHeader(bytes, file.size()))?.header;
  if (header === undefined) return undefined;
  if (header.checkpointId === checkpointId && equalBytes(header.identity.storeId, storeId)) return header;
  file.damaged(0, 'a header that matches this store and file name', 'a different header');
  return undefined;
}

/**
 * Reads the blocks of cells, of at most a mebibyte each, and yields the length of each. `onBlock` gets the valid ones:
 * pairs of hash and address, borrowed.
 */
export function* readCheckpointBlocks(
  file: CheckedFile,
  header: CheckpointHeader,
  onBlock?: (words: Int32Array, cells: number, offset: number) => void,
): Generator<number, void, undefined> {
  const seed = checkpointSeed(header.identity, header.checkpointId);
  const cellsMax = Math.min(header.cellCount, CHECKPOINT_BLOCK_CELLS);
  const { bytes: buffer, words } = newImage(cellsMax * CHECKPOINT_CELL_BYTES + CHECKPOINT_BLOCK_END_BYTES);
  for (const { block, cells, offset, bytes: length } of checkpointBlocks(header.cellCount)) {
    const bytes = file.read(buffer.subarray(0, length), offset);
    if (bytes?.length === length && checkCheckpointBlock(bytes, seed, block)) onBlock?.(words, cells, offset);
    else if (bytes !== undefined)
      file.damaged(offset, 'a block of index entries that matches its checksum', 'another checksum');
    yield length;
  }
}

/**
 * Reads the segments of a checkpoint. Yields the number of bytes read; returns undefined if they cannot be
 * decoded.
 */
export function* readCheckpointSegments(
  file: CheckedFile,
  header: CheckpointHeader,
): Generator<number, readonly CheckpointSegment[] | undefined, undefined> {
  const offset = CHECKPOINT_HEADER_BYTES + checkpointCellsBytes(header.cellCount);
  const bytes = file.read(new Uint8Array(file.size() - offset), offset);
  if (bytes === undefined) return undefined;
  const seed = checkpointSeed(header.identity, header.checkpointId);
  const segments = decodeCheckpointSegments(bytes, seed, header.segmentsChecksum);
  if (segments?.length !== header.segmentCount) {
    file.damaged(offset, 'a segment list that matches its checksum', 'another checksum');
  }
  yield bytes.length;
  return segments;
}
