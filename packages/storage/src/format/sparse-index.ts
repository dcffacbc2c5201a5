/**
 * A section of a sealed segment that locates its keys. It has an entry for the newest record of each key,
 * sorted by key hash, in blocks of a configurable number of entries. Before them comes the sparse level: the
 * lowest hash and the checksum of each block. With that level in memory, a key is found with one read of one
 * block.
 *
 * ```
 * | header, 16 | lowest hash, checksum | ... | fingerprint, unit | ... | zeros to a whole unit |
 *              '-- one for each block        '-- one for each key
 * ```
 */
import { crc32 } from '../base/crc32.ts';
import { alignToUnit, UNIT_LOG2 } from './geometry.ts';
import { defineLayout, LayoutView, type Layout } from './layout.ts';

const HEADER = { entryCount: 4, entriesPerBlock: 4, blockCount: 4, checksum: 4 } as const;
export const sparseIndexHeaderLayout: Layout<keyof typeof HEADER> = defineLayout(16, HEADER);

const BLOCK = { lowestHash: 4, checksum: 4 } as const;
export const sparseIndexBlockLayout: Layout<keyof typeof BLOCK> = defineLayout(8, BLOCK);

const ENTRY = { fingerprint: 2, unit: 3 } as const;
export const sparseIndexEntryLayout: Layout<keyof typeof ENTRY> = defineLayout(5, ENTRY);

export const SPARSE_INDEX_HEADER_BYTES: number = sparseIndexHeaderLayout.totalBytes;
const BLOCK_BYTES = sparseIndexBlockLayout.totalBytes;
const ENTRY_BYTES = sparseIndexEntryLayout.totalBytes;
const CHECKSUM_OFFSET = sparseIndexHeaderLayout.fields.checksum.offset;

/** Positions of the newest records of a segment's keys, by key hash. */
export interface IndexEntries {
  /** Only the first `count` are valid. Invariant: ascending once they are sorted. */
  readonly hashes: Uint32Array;
  /** Offsets of the records, in units. */
  readonly units: Uint32Array;
  readonly count: number;
}

/** The header of the section. */
export interface SparseIndexHeader {
  readonly entryCount: number;
  readonly entriesPerBlock: number;
  readonly blockCount: number;
}

/** Size of the section for `entryCount` keys. */
export function sparseIndexBytes(entryCount: number, entriesPerBlock: number): number {
  const blockCount = Math.ceil(entryCount / entriesPerBlock);
  return alignToUnit(sparseLevelBytes(blockCount) + entryCount * ENTRY_BYTES);
}

/** Size of the header and the sparse level together. */
export function sparseLevelBytes(blockCount: number): number {
  return SPARSE_INDEX_HEADER_BYTES + blockCount * BLOCK_BYTES;
}

/** Writes the section for sorted entries, block by block. */
export class SparseIndexWriter {
  readonly blockCount: number;
  readonly #target: Uint8Array;
  readonly #view: DataView;
  readonly #entries: IndexEntries;
  readonly #entriesPerBlock: number;
  readonly #seed: number;

  /**
   * Borrows `entries` and `target`, which is zeroed and has the size that {@link sparseIndexBytes} returned.
   */
  constructor(target: Uint8Array, entries: IndexEntries, entriesPerBlock: number, seed: number) {
    this.blockCount = Math.ceil(entries.count / entriesPerBlock);
    this.#target = target;
    this.#view = new DataView(target.buffer, target.byteOffset, target.length);
    this.#entries = entries;
    this.#entriesPerBlock = entriesPerBlock;
    this.#seed = seed;
  }

  /** O(entries of the block). */
  writeBlock(block: number): void {
    const { hashes, units, count } = this.#entries;
    const view = this.#view;
    const first = block * this.#entriesPerBlock;
    const end = Math.min(count, first + this.#entriesPerBlock);
    const start = sparseLevelBytes(this.blockCount) + first * ENTRY_BYTES;
    let at = start;
    for (let entry = first; entry < end; entry += 1) {
      const unit = units[entry]!;
      view.setUint16(at, hashes[entry]! & 0xffff, true);
      view.setUint16(at + 2, unit & 0xffff, true);
      view.setUint8(at + 4, unit >>> 16);
      at += ENTRY_BYTES;
    }
    const level = SPARSE_INDEX_HEADER_BYTES + block * BLOCK_BYTES;
    view.setUint32(level, hashes[first]!, true);
    view.setUint32(level + 4, blockChecksum(this.#target.subarray(start, at), block, this.#seed), true);
  }

  /** Writes the header after all blocks. */
  end(): void {
    const header = new LayoutView(sparseIndexHeaderLayout, this.#target);
    const { blockCount } = this;
    header.numbers = { entryCount: this.#entries.count, entriesPerBlock: this.#entriesPerBlock, blockCount };
    const level = this.#target.subarray(0, sparseLevelBytes(this.blockCount));
    header.set('checksum', levelChecksum(level, this.#seed));
  }
}

/**
 * The header of a section of `sectionBytes` bytes; `undefined` if its numbers are inconsistent. Its checksum
 * covers the whole sparse level, and is not checked here.
 */
export function decodeSparseIndexHeader(
  bytes: Uint8Array,
  sectionBytes: number,
): SparseIndexHeader | undefined {
  if (bytes.length < SPARSE_INDEX_HEADER_BYTES) return undefined;
  const header = new LayoutView(sparseIndexHeaderLayout, bytes).numbers;
  const { entryCount, entriesPerBlock, blockCount } = header;
  if (entryCount === 0 || entriesPerBlock === 0) return undefined;
  if (blockCount !== Math.ceil(entryCount / entriesPerBlock)) return undefined;
  if (sparseIndexBytes(entryCount, entriesPerBlock) !== sectionBytes) return undefined;
  return header;
}

/** The sparse level in memory: finds the blocks that may hold a hash, and verifies blocks. */
export class SparseLevel {
  readonly header: SparseIndexHeader;
  readonly #lowest: Uint32Array;
  readonly #checksums: Uint32Array;
  readonly #seed: number;

  /** Copies what it needs of `bytes`, a verified header and sparse level; see {@link decodeSparseLevel}. */
  constructor(header: SparseIndexHeader, bytes: Uint8Array, seed: number) {
    this.header = header;
    this.#lowest = new Uint32Array(header.blockCount);
    this.#checksums = new Uint32Array(header.blockCount);
    this.#seed = seed;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    for (let block = 0; block < header.blockCount; block += 1) {
      const at = SPARSE_INDEX_HEADER_BYTES + block * BLOCK_BYTES;
      this.#lowest[block] = view.getUint32(at, true);
      this.#checksums[block] = view.getUint32(at + 4, true);
    }
  }

  get bytes(): number {
    return this.#lowest.byteLength + this.#checksums.byteLength;
  }

  /** The last block whose lowest hash is at most `hash`, -1 if there is none. O(log blocks). */
  lastBlockFor(hash: number): number {
    let low = 0;
    let high = this.#lowest.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#lowest[middle]! <= hash) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  /**
   * Whether the block before `block` can have `hash` too, since entries with equal hashes may span blocks.
   */
  reachesBefore(block: number, hash: number): boolean {
    return block > 0 && this.#lowest[block] === hash;
  }

  /** Position of a block in the section. */
  extentOf(block: number): { readonly offset: number; readonly bytes: number } {
    const { entryCount, entriesPerBlock, blockCount } = this.header;
    const first = block * entriesPerBlock;
    const entries = Math.min(entriesPerBlock, entryCount - first);
    return { offset: sparseLevelBytes(blockCount) + first * ENTRY_BYTES, bytes: entries * ENTRY_BYTES };
  }

  /** Size of the largest block. */
  get blockBytesMax(): number {
    return this.header.entriesPerBlock * ENTRY_BYTES;
  }

  isIntact(block: number, bytes: Uint8Array): boolean {
    return blockChecksum(bytes, block, this.#seed) === this.#checksums[block];
  }
}

/** The sparse level of `header`; `undefined` unless `bytes` is a valid header with its sparse level. */
export function decodeSparseLevel(
  header: SparseIndexHeader,
  bytes: Uint8Array,
  seed: number,
): SparseLevel | undefined {
  if (bytes.length !== sparseLevelBytes(header.blockCount)) return undefined;
  const stored = new LayoutView(sparseIndexHeaderLayout, bytes).get('checksum');
  return levelChecksum(bytes, seed) === stored ? new SparseLevel(header, bytes, seed) : undefined;
}

/** Offsets in bytes of the records in a block that may have `hash`, or of all, in the order of the block. */
export function offsetsIn(block: Uint8Array, hash?: number): number[] {
  const view = new DataView(block.buffer, block.byteOffset, block.length);
  const found: number[] = [];
  for (let at = 0; at + ENTRY_BYTES <= block.length; at += ENTRY_BYTES) {
    if (hash !== undefined && view.getUint16(at, true) !== (hash & 0xffff)) continue;
    found.push((view.getUint16(at + 2, true) | (view.getUint8(at + 4) << 16)) << UNIT_LOG2);
  }
  return found;
}

function blockChecksum(bytes: Uint8Array, block: number, seed: number): number {
  return crc32(bytes, (seed ^ block) >>> 0);
}

/** Covers header and sparse level, except the checksum in the header. */
function levelChecksum(bytes: Uint8Array, seed: number): number {
  return crc32(bytes.subarray(SPARSE_INDEX_HEADER_BYTES), crc32(bytes.subarray(0, CHECKSUM_OFFSET), seed));
}
