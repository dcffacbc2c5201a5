/**
 * A checkpoint: the index at one position of the log, so that recovery only reads what follows. It consists
 * of a header, the index cells in blocks, and the state of each segment. The header is written last, so a
 * file with a valid header is complete. Each part has its own checksum, and lengths are compared with that of
 * the file before memory is allocated.
 */
import { counted } from '../base/counted.ts';
import { crc32 } from '../base/crc32.ts';
import { decodeHeader, encodeHeader, FileKind, type FileIdentity, type Reading } from './file-header.ts';
import { SLOT_COUNT_MAX } from './geometry.ts';
import { defineLayout, LayoutView, type Layout } from './layout.ts';

const HEADER = {
  fileHeader: 64,
  checkpointId: 8,
  fileBytes: 8,
  cellCount: 8,
  segmentCount: 4,
  segmentsChecksum: 4,
  beginSegmentId: 8,
  beginBytes: 4,
  beginChain: 4,
  beginLastSequence: 8,
  beginRecords: 4,
  beginDeletes: 4,
  endSegmentId: 8,
  endBytes: 4,
  endChain: 4,
  keys: 8,
  deletedKeys: 8,
  keysWithExpiry: 8,
  highestVersion: 8,
  lastSequence: 8,
  nextValueId: 8,
  isPartial: 4,
  systemKeys: 8,
  heldSegmentId: 8,
  reserved: 40,
  checksum: 4,
} as const;
export const checkpointHeaderLayout: Layout<keyof typeof HEADER> = defineLayout(256, HEADER);

const CELL = { keyHash: 4, address: 4 } as const;
export const checkpointCellLayout: Layout<keyof typeof CELL> = defineLayout(8, CELL);

const BLOCK_END = { cells: 4, checksum: 4 } as const;
export const checkpointBlockEndLayout: Layout<keyof typeof BLOCK_END> = defineLayout(8, BLOCK_END);

const SEGMENT = {
  segmentId: 8,
  slot: 4,
  bytes: 4,
  chain: 4,
  recordCount: 4,
  deleteCount: 4,
  garbageUnits: 4,
} as const;
export const checkpointSegmentLayout: Layout<keyof typeof SEGMENT> = defineLayout(32, SEGMENT);

export const CHECKPOINT_HEADER_BYTES: number = checkpointHeaderLayout.totalBytes;
export const CHECKPOINT_CELL_BYTES: number = checkpointCellLayout.totalBytes;
export const CHECKPOINT_BLOCK_END_BYTES: number = checkpointBlockEndLayout.totalBytes;
const SEGMENT_BYTES = checkpointSegmentLayout.totalBytes;

/** Cells per block, except the last one: 1 MiB. */
export const CHECKPOINT_BLOCK_CELLS: number = 131_072;

/** A position between two groups of the log. */
export interface LogPosition {
  readonly segmentId: number;
  /** Bytes of the segment before it. */
  readonly bytes: number;
  /** Chain value at this position. */
  readonly chain: number;
}

/** The position at which a checkpoint began, and what the segment held up to there. */
export interface CheckpointBegin extends LogPosition {
  readonly lastSequence: number;
  readonly recordCount: number;
  readonly deleteCount: number;
}

export interface CheckpointHeader {
  readonly identity: FileIdentity;
  readonly checkpointId: number;
  readonly cellCount: number;
  readonly segmentCount: number;
  readonly segmentsChecksum: number;
  /** For every record before this position, the cells have that record or a newer one of its key. */
  readonly begin: CheckpointBegin;
  /** The cells point at no record past this position; the counts below are as of this position. */
  readonly end: LogPosition;
  /** Number of keys, deleted ones included. */
  readonly keys: number;
  readonly deletedKeys: number;
  readonly keysWithExpiry: number;
  /** System keys that are not deleted. */
  readonly systemKeys: number;
  readonly highestVersion: number;
  readonly lastSequence: number;
  /** Values with a lower id may belong to records before `begin`. */
  readonly nextValueId: number;
  /** 1 if some keys have no cell and are found through the footers of their segments; else 0. */
  readonly isPartial: number;
  /** A segment from which compaction has dropped keys: all its other keys have a cell. 0 for none. */
  readonly heldSegmentId: number;
}

/** A segment at the end of a checkpoint. */
export interface CheckpointSegment {
  readonly segmentId: number;
  readonly slot: number;
  readonly bytes: number;
  readonly chain: number;
  readonly recordCount: number;
  readonly deleteCount: number;
  /** Units of its records that were not the newest of their keys. */
  readonly garbageUnits: number;
}

/** Seed of the checksums in a checkpoint. */
export function checkpointSeed(identity: FileIdentity, checkpointId: number): number {
  return crc32(identity.salt, checkpointId >>> 0);
}

/** Size of the blocks that hold `cellCount` cells. */
export function checkpointCellsBytes(cellCount: number): number {
  const blocks = Math.ceil(cellCount / CHECKPOINT_BLOCK_CELLS);
  return cellCount * CHECKPOINT_CELL_BYTES + blocks * CHECKPOINT_BLOCK_END_BYTES;
}

/** A block of cells in a checkpoint file; `offset` and `bytes` include its end. */
export interface CheckpointBlock {
  readonly block: number;
  readonly cells: number;
  readonly offset: number;
  readonly bytes: number;
}

/** The blocks of `cellCount` cells, in order. */
export function* checkpointBlocks(cellCount: number): Generator<CheckpointBlock, void, undefined> {
  let offset = CHECKPOINT_HEADER_BYTES;
  for (let block = 0; block * CHECKPOINT_BLOCK_CELLS < cellCount; block += 1) {
    const cells = Math.min(cellCount - block * CHECKPOINT_BLOCK_CELLS, CHECKPOINT_BLOCK_CELLS);
    const bytes = cells * CHECKPOINT_CELL_BYTES + CHECKPOINT_BLOCK_END_BYTES;
    yield { block, cells, offset, bytes };
    offset += bytes;
  }
}

/** Size of a whole checkpoint. */
export function checkpointBytes(cellCount: number, segmentCount: number): number {
  return CHECKPOINT_HEADER_BYTES + checkpointCellsBytes(cellCount) + segmentCount * SEGMENT_BYTES;
}

/** Returns a new buffer of 256 bytes. */
export function encodeCheckpointHeader(header: CheckpointHeader): Uint8Array {
  const { begin, end } = header;
  return encodeHeader(FileKind.checkpoint, checkpointHeaderLayout, header.identity, {
    ...header,
    fileBytes: checkpointBytes(header.cellCount, header.segmentCount),
    beginSegmentId: begin.segmentId,
    beginBytes: begin.bytes,
    beginChain: begin.chain,
    beginLastSequence: begin.lastSequence,
    beginRecords: begin.recordCount,
    beginDeletes: begin.deleteCount,
    endSegmentId: end.segmentId,
    endBytes: end.bytes,
    endChain: end.chain,
  });
}

/** Decodes the header at the start of a file of `fileBytes` bytes. Throws `STORAGE_FORMAT_UNSUPPORTED`. */
export function decodeCheckpointHeader(
  bytes: Uint8Array,
  fileBytes: number,
): Reading<{ readonly header: CheckpointHeader }> {
  const reading = decodeHeader(FileKind.checkpoint, checkpointHeaderLayout, bytes);
  if (reading.kind === 'damaged') return reading;
  const { fileBytes: stated, beginSegmentId, beginBytes, beginChain, ...rest } = reading.header;
  const { beginLastSequence, beginRecords, beginDeletes, endSegmentId, endBytes, endChain, ...own } = rest;
  const expected = checkpointBytes(own.cellCount, own.segmentCount);
  if (stated !== expected || fileBytes !== expected || own.segmentCount > SLOT_COUNT_MAX) {
    return {
      kind: 'damaged',
      expected: `a checkpoint of ${expected} bytes`,
      actual: counted(fileBytes, 'bytes'),
    };
  }
  const begin: CheckpointBegin = {
    segmentId: beginSegmentId,
    bytes: beginBytes,
    chain: beginChain,
    lastSequence: beginLastSequence,
    recordCount: beginRecords,
    deleteCount: beginDeletes,
  };
  const end: LogPosition = { segmentId: endSegmentId, bytes: endBytes, chain: endChain };
  return { kind: 'ok', header: { ...own, begin, end } };
}

/**
 * Writes the end of a block after its cells. `bytes` is the whole block, `seed` that of the checkpoint, and
 * `block` its index.
 */
export function sealCheckpointBlock(bytes: Uint8Array, seed: number, block: number): void {
  const cellBytes = bytes.length - CHECKPOINT_BLOCK_END_BYTES;
  const view = new LayoutView(checkpointBlockEndLayout, bytes.subarray(cellBytes));
  view.set('cells', cellBytes / CHECKPOINT_CELL_BYTES);
  view.set('checksum', blockChecksum(bytes, seed, block));
}

/** Whether a block matches the cell count and checksum that {@link sealCheckpointBlock} wrote. */
export function checkCheckpointBlock(bytes: Uint8Array, seed: number, block: number): boolean {
  const cellBytes = bytes.length - CHECKPOINT_BLOCK_END_BYTES;
  if (cellBytes < 0) return false;
  const view = new LayoutView(checkpointBlockEndLayout, bytes.subarray(cellBytes));
  if (view.get('cells') * CHECKPOINT_CELL_BYTES !== cellBytes) return false;
  return view.get('checksum') === blockChecksum(bytes, seed, block);
}

/** Covers everything before the checksum. */
function blockChecksum(bytes: Uint8Array, seed: number, block: number): number {
  return crc32(bytes.subarray(0, bytes.length - 4), (seed ^ block) >>> 0);
}

/** Returns a new buffer. Its checksum, continued from the seed of the checkpoint, goes into the header. */
export function encodeCheckpointSegments(segments: readonly CheckpointSegment[]): Uint8Array {
  const bytes = new Uint8Array(segments.length * SEGMENT_BYTES);
  segments.forEach((segment, index) => {
    new LayoutView(checkpointSegmentLayout, bytes.subarray(index * SEGMENT_BYTES)).numbers = segment;
  });
  return bytes;
}

/** Decodes what {@link encodeCheckpointSegments} wrote; `undefined` if the checksum does not match. */
export function decodeCheckpointSegments(
  bytes: Uint8Array,
  seed: number,
  checksum: number,
): CheckpointSegment[] | undefined {
  if (crc32(bytes, seed) !== checksum || bytes.length % SEGMENT_BYTES !== 0) return undefined;
  const segments: CheckpointSegment[] = [];
  for (let offset = 0; offset < bytes.length; offset += SEGMENT_BYTES) {
    segments.push(new LayoutView(checkpointSegmentLayout, bytes.subarray(offset)).numbers);
  }
  return segments;
}
