/**
 * Saves the ordered index beside a checkpoint, or to a spill file, while the store is in use: leaves are copied in key order, a block
 * at a time under the writer lock, and written without it.
 *
 * The file is a fuzzy snapshot. It records how far the index had followed the log when saving began; the
 * thread that loads it follows from there, and adding and removing keys is idempotent.
 */
import { Buffer } from 'node:buffer';

import { crc32 } from '../base/crc32.ts';
import type { FileIdentity } from '../format/file-header.ts';
import {
  encodeOrderBlock,
  encodeOrderHeader,
  ORDER_BLOCKS,
  ORDER_HEADER_BYTES,
  ORDER_LEAF_BYTES,
  orderBlockChecksum,
  orderFileId,
  orderSeed,
  putOrderLeaf,
} from '../format/order.ts';
import { createFile, pathOf, removeQuietly, writeFile, type StoreDirectory } from '../fs/checked-io.ts';
import type { File, FileSystem } from '../fs/file-system.ts';
import type { StepSyncs } from '../fs/stepped-task.ts';
import { entryEnd, EntryReader, EntrySearch, firstKeyAt } from '../index/ordered/key-tree/key-entries.ts';
import type { NodeImage } from '../index/ordered/key-tree/node-image.ts';
import type { OrderProgress } from '../index/ordered/order-progress.ts';
import { OrderReader } from '../index/ordered/order-reader.ts';
import type { OrderStorage, SavableOrder, Spill } from '../index/ordered/order-storage.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import { Field } from '../threads/store-fields.ts';

/** Bytes that are copied in one step. There is space for the largest leaf, of two keys of 65,535 bytes. */
const STEP_BYTES = 2 ** 18;
/** A block is complete at this many bytes. It is read in one piece when one of its keys is first needed. */
const BLOCK_BYTES = 2 ** 15;

const NO_KEY = new Uint8Array();

export class OrderSave {
  readonly #fileSystem: FileSystem;
  readonly #index: SavableOrder;
  readonly #identity: FileIdentity;
  readonly checkpointId: number;
  /** How far the index had followed the log when saving began. */
  readonly progress: OrderProgress;
  readonly #file: File;
  readonly #buffer = new Uint8Array(STEP_BYTES);
  readonly #view = new DataView(this.#buffer.buffer);
  /** Bytes of the leaves in the buffer, and where those of the current block begin. */
  #used = 0;
  #blockStart = 0;
  /** Where the entries of the last leaf in the buffer begin. */
  #lastLeaf = 0;
  readonly #search = new EntrySearch();
  readonly #reader = new EntryReader();
  #separator = NO_KEY;
  /** Where the buffer will be in the file. */
  #offset = ORDER_HEADER_BYTES;
  /** The directory: an entry for each block. */
  readonly #blocks: Uint8Array[] = [];
  /** Blocks of each tree. */
  readonly #blocksOf = { liveBlocks: 0, deletedBlocks: 0, systemBlocks: 0, deletedSystemBlocks: 0 };
  /** The tree that is being copied, and the last key of the previous step. */
  #tree = 0;
  #after: Uint8Array | undefined;
  /** Whether the file has all keys. */
  isComplete = false;
  #isClosed = false;

  private constructor(
    store: StoreDirectory,
    index: SavableOrder,
    progress: OrderProgress,
    identity: FileIdentity,
    checkpointId: number,
  ) {
    this.#fileSystem = store.fileSystem;
    this.#index = index;
    this.progress = progress;
    this.#identity = identity;
    this.checkpointId = checkpointId;
    this.#file = createFile(store.fileSystem, pathOf(store, 'checkpoint', orderFileId(checkpointId)));
  }

  /**
   * Creates the file; undefined if the store has no ordered index, or has not built it. The caller holds the
   * writer lock. `identity` is that of the checkpoint's file.
   */
  static begin(
    store: StoreDirectory,
    index: SavableOrder,
    identity: FileIdentity,
    checkpointId: number,
  ): OrderSave | undefined {
    const progress = index.beginSave();
    return progress === undefined ? undefined : new OrderSave(store, index, progress, identity, checkpointId);
  }

  /**
   * Copies and writes some of the index; returns true when the file is complete, or when the index was lost
   * meanwhile, and the file is removed. `withLock` runs a step under the writer lock, unless the caller holds it. Throws `STORAGE_NO_SPACE`
   * and `STORAGE_IO`.
   */
  step(withLock: (copy: () => boolean | undefined) => boolean | undefined = (copy) => copy()): boolean {
    const isWhole = withLock(() =>
      this.#index.visitLeaves(this.progress, this.#tree, this.#after, (leaf) => this.#add(leaf)),
    );
    if (isWhole === undefined) {
      this.close();
      this.remove();
      return true;
    }
    if (this.#used > 0) this.#after = this.#reader.lastKey(this.#buffer, this.#lastLeaf, this.#used);
    this.#writeBlocks();
    if (!isWhole) return false;
    this.#tree += 1;
    this.#after = undefined;
    if (this.#tree < ORDER_BLOCKS.length) return false;
    this.#writeEnd();
    return true;
  }

  sync(syncs: StepSyncs): void {
    if (!this.#isClosed) syncs.file(this.#file);
  }

  /** Idempotent. */
  close(): void {
    if (!this.#isClosed) this.#file.close();
    this.#isClosed = true;
  }

  /** Removes the closed file. */
  remove(): void {
    removeQuietly(this.#fileSystem, this.#file.path);
  }

  #writeBlocks(): void {
    this.#endBlock();
    writeFile(this.#file, this.#buffer.subarray(0, this.#used), this.#offset);
    this.#offset += this.#used;
    this.#used = 0;
    this.#blockStart = 0;
  }

  /** The header is written last: a file with a header is complete. */
  #writeEnd(): void {
    const directory = Buffer.concat(this.#blocks);
    writeFile(this.#file, directory, this.#offset);
    const { segmentId, offset, sequence } = this.progress;
    const header = encodeOrderHeader(
      {
        identity: this.#identity,
        checkpointId: this.checkpointId,
        fileBytes: this.#offset + directory.length,
        ...this.#blocksOf,
        segmentId,
        offset,
        sequence,
        directoryBytes: directory.length,
        directoryChecksum: crc32(directory, orderSeed(this.#identity)),
      },
      this.#index.hasOmitted !== true,
    );
    writeFile(this.#file, header, 0);
    this.isComplete = true;
  }

  /** False if the buffer has no space for the leaf. */
  #add(leaf: NodeImage): boolean {
    if (this.#used + ORDER_LEAF_BYTES + leaf.used > STEP_BYTES) return false;
    const separatorBytes = this.#separatorBytes(leaf);
    if (this.#used - this.#blockStart >= BLOCK_BYTES) this.#endBlock();
    if (this.#used === this.#blockStart) {
      const first = firstKeyAt(leaf.bytes, 0);
      this.#separator = leaf.bytes.slice(first, first + separatorBytes);
    }
    putOrderLeaf(this.#view, this.#used, { bytes: leaf.used, keys: leaf.count, separatorBytes });
    this.#lastLeaf = this.#used + ORDER_LEAF_BYTES;
    this.#buffer.set(leaf.bytes.subarray(0, leaf.used), this.#lastLeaf);
    this.#used = this.#lastLeaf + leaf.used;
    return true;
  }

  /** Searching the previous leaf for the first key of this one skips most bytes, unlike decoding its last key. */
  #separatorBytes(leaf: NodeImage): number {
    if (this.#used === 0) return this.#after === undefined ? 0 : leaf.separatorBytes(this.#after);
    const first = leaf.bytes.subarray(firstKeyAt(leaf.bytes, 0), entryEnd(leaf.bytes, 0));
    this.#search.find(this.#buffer, this.#lastLeaf, this.#used, first, first.length);
    return this.#search.common + 1;
  }

  #endBlock(): void {
    const block = this.#buffer.subarray(this.#blockStart, this.#used);
    if (block.length === 0) return;
    const checksum = orderBlockChecksum(block, orderSeed(this.#identity), this.#blocks.length);
    this.#blocks.push(encodeOrderBlock({ bytes: block.length, checksum, separator: this.#separator }));
    this.#blockStart = this.#used;
    this.#blocksOf[ORDER_BLOCKS[this.#tree]!] += 1;
  }
}

/** The files of the ordered index: opens saved ones, and creates and removes those that it spills to. */
export class OrderFiles implements OrderStorage {
  readonly #context: SegmentContext;

  constructor(context: SegmentContext) {
    this.#context = context;
  }

  open(checkpointId: number): OrderReader {
    return new OrderReader(this.#context, checkpointId);
  }

  beginSpill(index: SavableOrder): Spill | undefined {
    const { control, storeId, randomBytes, isReadOnly, poison } = this.#context;
    if (isReadOnly || poison.failure !== undefined) return undefined;
    // A spill file takes the ids of a checkpoint that is never written.
    const checkpointId = control.get(Field.nextGeneration);
    control.set(Field.nextGeneration, orderFileId(checkpointId) + 1);
    return OrderSave.begin(this.#context, index, { storeId, salt: randomBytes(16) }, checkpointId);
  }

  removeSpill(checkpointId: number): void {
    removeQuietly(this.#context.fileSystem, pathOf(this.#context, 'checkpoint', orderFileId(checkpointId)));
  }
}
