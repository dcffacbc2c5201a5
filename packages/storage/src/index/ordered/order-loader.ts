/** Loads a saved ordered index: the inner nodes at once, and each block of leaves when it is needed. */
import { CodedError } from '@htkv/base';

import { isShortage } from '../../base/failure.ts';
import { ORDER_BLOCKS } from '../../format/order.ts';
import { BulkLoad } from './key-tree/bulk-load.ts';
import { firstKeyAt } from './key-tree/key-entries.ts';
import { NODE_BYTES, TreeWord, type SavedBlocks, type TreeNodes } from './key-tree/tree-nodes.ts';
import type { KeySet } from './key-set.ts';
import type { ProgressRecord } from './order-progress.ts';

/** A leaf of a saved tree; borrowed. */
export interface SavedLeaf {
  readonly entries: Uint8Array;
  readonly keys: number;
  /** Length of the prefix of its first key that separates it from the previous leaf. */
  readonly separatorBytes: number;
}

/** A saved ordered index. All members throw `STORAGE_CORRUPT` and `STORAGE_IO`. */
export interface SavedOrder {
  readonly checkpointId: number;
  /** How far it had followed the log when it was saved, and how many blocks each tree has. */
  readonly header: {
    readonly segmentId: number;
    readonly offset: number;
    readonly sequence: number;
    readonly liveBlocks: number;
    readonly deletedBlocks: number;
    readonly systemBlocks: number;
    readonly deletedSystemBlocks: number;
  };
  readonly blocks: readonly { readonly separator: Uint8Array }[];
  /** Visits the leaves of a block, in order, until `visit` returns false; false then. */
  read(block: number, visit: (leaf: SavedLeaf) => boolean): boolean;
  close(): void;
}

const LOOKS_PER_BLOCK = 64;

export class OrderLoader implements SavedBlocks {
  readonly #nodes: TreeNodes;
  readonly #progress: ProgressRecord;
  readonly #open: (checkpointId: number) => SavedOrder;
  #tree: BulkLoad;
  /** The checkpoint whose saved index is still to be loaded; 0 for none. */
  #restorable = 0;
  /** Each thread reads the file by itself. */
  #saved: SavedOrder | undefined;
  /**
   * Blocks that this thread has loaded since it last called {@link dropBlocks}, and the last block that it
   * examined.
   */
  #loaded = 0;
  #last = -1;
  /** Whether a block could not be read, so that the index has to be built again. */
  isLost = false;

  /** `open` gives the index that was saved beside a checkpoint. */
  constructor(nodes: TreeNodes, progress: ProgressRecord, open: (checkpointId: number) => SavedOrder) {
    this.#nodes = nodes;
    this.#progress = progress;
    this.#open = open;
    this.#tree = new BulkLoad(nodes);
    nodes.saved = this;
  }

  /** Makes the next {@link begin} load the index that was saved beside that checkpoint. */
  restore(checkpointId: number): void {
    this.#restorable = checkpointId;
  }

  /**
   * Builds the trees of {@link ORDER_BLOCKS} above the saved blocks, and returns their roots. Undefined if
   * there is no index to load, or if it cannot be read. O(blocks).
   */
  begin(): { readonly roots: readonly number[]; readonly header: SavedOrder['header'] } | undefined {
    const checkpointId = this.#restorable;
    if (checkpointId === 0) return undefined;
    this.#restorable = 0;
    this.#nodes.clear();
    this.#progress.savedBeside = checkpointId;
    this.#last = -1;
    try {
      const { blocks, header } = this.#opened;
      let next = 0;
      const roots = ORDER_BLOCKS.map((tree) => this.#treeOf(blocks, next, (next += header[tree])));
      this.#nodes.keep();
      this.#nodes.words[TreeWord.unloaded] = blocks.length;
      return { roots, header };
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      this.#abandon();
      this.#progress.savedBeside = 0;
      return undefined;
    }
  }

  /**
   * Drops blocks that have not changed since they were loaded, while the nodes take more than half of their
   * memory. Blocks are examined round-robin, so each is dropped at most once while that half fills again, and
   * it does not matter which are in use. With `isThorough` all are examined, otherwise a few for each block
   * loaded since the last call. `sets` are those of {@link ORDER_BLOCKS}. False if the nodes still take more
   * than half.
   */
  dropBlocks(sets: readonly Pick<KeySet, 'unload'>[], isThorough: boolean): boolean {
    const nodes = this.#nodes;
    const most = isThorough ? Number.POSITIVE_INFINITY : LOOKS_PER_BLOCK * this.#loaded;
    this.#loaded = 0;
    if (!nodes.isHalfFull) return true;
    if (this.#progress.savedBeside === 0) return false;
    try {
      const { blocks, header } = this.#opened;
      for (let count = Math.min(most, blocks.length); count > 0 && nodes.isHalfFull; count -= 1) {
        const block = (this.#last = (this.#last + 1) % blocks.length);
        let tree = 0;
        for (let end = header.liveBlocks; end <= block; end += header[ORDER_BLOCKS[tree]!]) tree += 1;
        sets[tree]!.unload(block, blocks[block]!.separator);
      }
      return !nodes.isHalfFull;
    } catch (error) {
      // Blocks that cannot be read again stay in memory.
      if (!(error instanceof CodedError)) throw error;
      return false;
    }
  }

  close(): void {
    this.#saved?.close();
    this.#saved = undefined;
  }

  get #opened(): SavedOrder {
    const { savedBeside } = this.#progress;
    if (this.#saved?.checkpointId !== savedBeside) {
      this.close();
      this.#saved = this.#open(savedBeside);
    }
    return this.#saved;
  }

  /** See {@link SavedBlocks}. */
  load(block: number): number {
    const nodes = this.#nodes;
    this.#loaded += 1;
    try {
      this.#opened.read(block, ({ entries, keys, separatorBytes }) => {
        nodes.ensure(4 * (NODE_BYTES + entries.length), 0);
        const first = firstKeyAt(entries, 0);
        this.#tree.add(nodes.writeLeaf(entries, keys), entries.subarray(first, first + separatorBytes));
        return true;
      });
      return this.#tree.finish();
    } catch (error) {
      this.#fail(error);
      throw error;
    }
  }

  /** See {@link SavedBlocks}. */
  read(block: number, visit: (entries: Uint8Array, keys: number) => boolean): boolean {
    try {
      return this.#opened.read(block, ({ entries, keys }) => visit(entries, keys));
    } catch (error) {
      this.#fail(error);
      throw error;
    }
  }

  #fail(error: unknown): void {
    this.#abandon();
    this.isLost = error instanceof CodedError && error.code !== 'STORAGE_ORDER_FULL' && !isShortage(error);
  }

  #treeOf(blocks: SavedOrder['blocks'], from: number, end: number): number {
    for (let block = from; block < end; block += 1) {
      const { separator } = blocks[block]!;
      this.#nodes.ensure(4 * (NODE_BYTES + separator.length), 0);
      this.#tree.add(~block, separator);
    }
    return this.#tree.finish();
  }

  #abandon(): void {
    this.#nodes.abandon();
    this.#tree = new BulkLoad(this.#nodes);
    this.close();
  }
}
