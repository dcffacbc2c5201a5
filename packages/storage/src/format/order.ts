/**
 * The saved ordered index: the keys of a store in order, beside the checkpoint that was made at the same time.
 * It consists of a header, blocks of leaves, and a directory of the blocks, so that each can be read when it is
 * first needed. The header is written last, so a file with a valid header is complete.
 */
import { counted } from '../base/counted.ts';
import { crc32 } from '../base/crc32.ts';
import {
  decodeHeader,
  encodeHeader,
  fileHeaderLayout,
  FileKind,
  sealHeader,
  type FileIdentity,
  type Reading,
} from './file-header.ts';
import { defineLayout, LayoutView, type Layout } from './layout.ts';

const HEADER = {
  fileHeader: 64,
  checkpointId: 8,
  fileBytes: 8,
  liveBlocks: 4,
  deletedBlocks: 4,
  segmentId: 8,
  offset: 4,
  sequence: 8,
  directoryBytes: 4,
  directoryChecksum: 4,
  systemBlocks: 4,
  deletedSystemBlocks: 4,
  checksum: 4,
} as const;
export const orderHeaderLayout: Layout<keyof typeof HEADER> = defineLayout(128, HEADER);

const LEAF_HEADER = { bytes: 4, keys: 2, separatorBytes: 2 } as const;
export const orderLeafLayout: Layout<keyof typeof LEAF_HEADER> = defineLayout(8, LEAF_HEADER);

const BLOCK_HEADER = { bytes: 4, checksum: 4, separatorBytes: 4 } as const;
export const orderBlockLayout: Layout<keyof typeof BLOCK_HEADER> = defineLayout(12, BLOCK_HEADER);

export const ORDER_HEADER_BYTES: number = orderHeaderLayout.totalBytes;
export const ORDER_LEAF_BYTES: number = orderLeafLayout.totalBytes;
export const ORDER_BLOCK_HEADER_BYTES: number = orderBlockLayout.totalBytes;

/**
 * The bit of `featuresCompatible` that says that the file has exactly the keys of the store. Writers that do not set it can
 * save keys that compaction has dropped, and omit others, which neither a checksum nor a count reveals.
 */
const EXACT_KEYS = 1;

export interface OrderHeader {
  readonly identity: FileIdentity;
  /** The checkpoint that the file belongs to. */
  readonly checkpointId: number;
  /** Blocks with the keys that exist, followed by those with deleted keys, then the same for system keys. */
  readonly liveBlocks: number;
  readonly deletedBlocks: number;
  readonly systemBlocks: number;
  readonly deletedSystemBlocks: number;
  /** How far the index had followed the log when saving began; see `index/ordered/order-progress.ts`. */
  readonly segmentId: number;
  readonly offset: number;
  readonly sequence: number;
  readonly fileBytes: number;
  /** Length of the directory, which is at the end of the file. */
  readonly directoryBytes: number;
  readonly directoryChecksum: number;
}

/** Numbers of blocks, in the order of the file. */
export const ORDER_BLOCKS = ['liveBlocks', 'deletedBlocks', 'systemBlocks', 'deletedSystemBlocks'] as const;

/** The id in the name of the file that belongs to a checkpoint. */
export function orderFileId(checkpointId: number): number {
  return checkpointId + 1;
}

/** Returns a new buffer. */
export function encodeOrderHeader(header: OrderHeader, isExact = true): Uint8Array {
  const bytes = encodeHeader(FileKind.order, orderHeaderLayout, header.identity, header);
  new LayoutView(fileHeaderLayout, bytes).set('featuresCompatible', isExact ? EXACT_KEYS : 0);
  sealHeader(bytes);
  return bytes;
}

/** Whether a valid header has the {@link EXACT_KEYS} bit. */
export function hasExactKeys(header: Uint8Array): boolean {
  return (new LayoutView(fileHeaderLayout, header).get('featuresCompatible') & EXACT_KEYS) !== 0;
}

/** Decodes the header at the start of a file of `fileBytes` bytes. Throws `STORAGE_FORMAT_UNSUPPORTED`. */
export function decodeOrderHeader(
  bytes: Uint8Array,
  fileBytes: number,
): Reading<{ readonly header: OrderHeader }> {
  const reading = decodeHeader(FileKind.order, orderHeaderLayout, bytes);
  if (reading.kind === 'damaged') return reading;
  const { fileBytes: expected, directoryBytes } = reading.header;
  if (fileBytes === expected && ORDER_HEADER_BYTES + directoryBytes <= fileBytes) return reading;
  return {
    kind: 'damaged',
    expected: `an ordered index of ${expected} bytes`,
    actual: counted(fileBytes, 'bytes'),
  };
}

/** The header that precedes the entries of a leaf. */
export type OrderLeaf = Readonly<Record<keyof typeof LEAF_HEADER, number>>;

const LEAF = orderLeafLayout.fields;

export function putOrderLeaf(view: DataView, at: number, { bytes, keys, separatorBytes }: OrderLeaf): void {
  view.setUint32(at + LEAF.bytes.offset, bytes, true);
  view.setUint16(at + LEAF.keys.offset, keys, true);
  view.setUint16(at + LEAF.separatorBytes.offset, separatorBytes, true);
}

export function orderLeafAt(view: DataView, at: number): OrderLeaf {
  return {
    bytes: view.getUint32(at + LEAF.bytes.offset, true),
    keys: view.getUint16(at + LEAF.keys.offset, true),
    separatorBytes: view.getUint16(at + LEAF.separatorBytes.offset, true),
  };
}

/** Seed of all checksums but that of the header. */
export function orderSeed({ salt }: FileIdentity): number {
  return crc32(salt);
}

/** A block of leaves, as the directory describes it. */
export interface OrderBlock {
  readonly bytes: number;
  readonly checksum: number;
  /** A key that is at least every key of the previous block, and at most the first key of this one. */
  readonly separator: Uint8Array;
}

/** `index` is the block's position in the file, from 0. */
export function orderBlockChecksum(block: Uint8Array, seed: number, index: number): number {
  return crc32(block, (seed ^ index) >>> 0);
}

/** Returns a new buffer. */
export function encodeOrderBlock({ bytes, checksum, separator }: OrderBlock): Uint8Array {
  const header = new Uint8Array(ORDER_BLOCK_HEADER_BYTES + separator.length);
  const view = new LayoutView(orderBlockLayout, header);
  view.set('bytes', bytes);
  view.set('checksum', checksum);
  view.set('separatorBytes', separator.length);
  header.set(separator, ORDER_BLOCK_HEADER_BYTES);
  return header;
}

/** The blocks of a directory that matches its checksum; they borrow it. */
export function decodeOrderDirectory(directory: Uint8Array): OrderBlock[] {
  const blocks: OrderBlock[] = [];
  const view = new DataView(directory.buffer, directory.byteOffset, directory.byteLength);
  const { bytes, checksum, separatorBytes } = orderBlockLayout.fields;
  for (let at = 0; at < directory.length;) {
    const start = at + ORDER_BLOCK_HEADER_BYTES;
    const end = start + view.getUint32(at + separatorBytes.offset, true);
    blocks.push({
      bytes: view.getUint32(at + bytes.offset, true),
      checksum: view.getUint32(at + checksum.offset, true),
      separator: directory.subarray(start, end),
    });
    at = end;
  }
  return blocks;
}
