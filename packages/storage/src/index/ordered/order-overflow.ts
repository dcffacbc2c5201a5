/**
 * What the ordered index does when its memory is full, so that no range has to wait for a checkpoint. Each remedy is
 * tried if the one before has not let the failed operation through:
 *
 * 1. Blocks that have not changed since they were loaded are dropped.
 * 2. The whole index is spilled to a file like the one beside a checkpoint, and continues from that. No
 *    manifest lists the file and nothing syncs it: after a crash it is an orphan. The next checkpoint
 *    replaces it.
 * 3. Where no file can be written, as in a read-only store, the memory grows beyond its budget.
 *
 * Memory that threads share cannot grow, so there a full device leaves `STORAGE_ORDER_FULL`.
 */
import { CodedError, errorCode } from '@htkv/base';

import type { ControlBlock } from '../../threads/control-block.ts';
import { Field } from '../../threads/store-fields.ts';
import type { TreeNodes } from './key-tree/tree-nodes.ts';
import type { Spill } from './order-storage.ts';

/** What the remedies need of the index. */
interface OverflowingIndex {
  /** Drops unchanged blocks; false if more than half of the memory stays in use. */
  dropBlocks(): boolean;
  /** Creates a file; undefined if the store writes none. Throws `STORAGE_NO_SPACE` and `STORAGE_IO`. */
  beginSpill(): Spill | undefined;
  /** Continues from a complete file; false if it cannot be read. */
  switchTo(checkpointId: number): boolean;
}

export class OrderOverflow {
  readonly #nodes: TreeNodes;
  readonly #control: ControlBlock;
  readonly #index: OverflowingIndex;
  /** The remedies that were used since an operation last succeeded. */
  #hasDropped = false;
  #hasSpilled = false;
  /** Whether a spill file could not be written or read; none is tried before the memory has grown, or cannot. */
  hasSpillFailed = false;
  #spill: Spill | undefined;
  /** The value of {@link #removals} when the spill began. */
  #removalsBefore = 0;

  constructor(nodes: TreeNodes, control: ControlBlock, index: OverflowingIndex) {
    this.#nodes = nodes;
    this.#control = control;
    this.#index = index;
  }

  /** Whether this thread has begun a spill, which {@link continueSpill} has to complete. */
  get isSpilling(): boolean {
    return this.#spill !== undefined;
  }

  /** Applies the next remedy for `error`. Throws it if it is not `STORAGE_ORDER_FULL`, or if no remedy is left. */
  relieve(error: unknown): void {
    if (errorCode(error) !== 'STORAGE_ORDER_FULL') throw error;
    if (!this.#hasDropped) {
      this.#hasDropped = true;
      if (this.#nodes.isHalfFull && this.#index.dropBlocks()) return;
    }
    if (!this.#hasSpilled && !this.hasSpillFailed) {
      this.#hasSpilled = true;
      this.#beginSpill();
      if (this.isSpilling) return;
    }
    this.hasSpillFailed = false;
    if (this.#nodes.exceedBudget()) return;
    // The device may have space again at the next attempt.
    this.noteSuccess();
    throw error;
  }

  /** Must be called when an operation has changed or read the trees without running out of memory. */
  noteSuccess(): void {
    this.#hasDropped = false;
    this.#hasSpilled = false;
  }

  /** Writes a quarter of a megabyte of the spill file, and switches to it once it is complete. */
  continueSpill(): void {
    if (this.#removals === this.#removalsBefore) {
      this.#writeStep();
      return;
    }
    // The file may have a key that is gone. The second attempt is written in one go, or compaction could
    // starve it.
    this.discardSpill();
    this.#beginSpill();
    while (this.isSpilling) this.#writeStep();
  }

  /** Removes an unfinished spill file. */
  discardSpill(): void {
    this.#spill?.close();
    this.#spill?.remove();
    this.#spill = undefined;
  }

  /** Grows when keys leave the index without a record in the log that shows it. */
  get #removals(): number {
    return this.#control.get(Field.keysDropped) + this.#control.get(Field.rollbacks);
  }

  #beginSpill(): void {
    this.#removalsBefore = this.#removals;
    this.#unlessFailing(() => (this.#spill = this.#index.beginSpill()));
  }

  #writeStep(): void {
    const spill = this.#spill!;
    this.#unlessFailing(() => {
      if (!spill.step()) return;
      this.#spill = undefined;
      spill.close();
      if (spill.isComplete) this.hasSpillFailed = !this.#index.switchTo(spill.checkpointId);
      // A checkpoint or another thread has replaced the trees meanwhile.
      else this.noteSuccess();
    });
  }

  #unlessFailing(step: () => void): void {
    try {
      step();
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      this.discardSpill();
      this.hasSpillFailed = true;
    }
  }
}
