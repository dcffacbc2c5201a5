/** The names of batch records that this thread uses. */
import type { Commit } from '@htkv/engine';

import type { LayoutBoard } from '../placement/layout-board.ts';
import { BATCHES } from '../records/records.ts';
import type { Shard } from '../shard/shard.ts';

export interface BatchSlot {
  readonly name: string;
  /** The sequence at which the slot's last batch ends in each shard. */
  readonly ends: readonly (readonly [shard: Shard, sequence: Commit['sequence']])[];
}

/** How many slots that were taken again may remain at the front of the list before it is trimmed. */
const TAKEN_MAX = 1024;

export class BatchSlots {
  readonly #board: LayoutBoard;
  /** The slots that were given back, from `#next` on, in the order of their last batches. */
  readonly #used: BatchSlot[] = [];
  #next = 0;

  constructor(board: LayoutBoard) {
    this.#board = board;
  }

  /** A slot whose last batch is on disk in every shard, or a new one. */
  take(): BatchSlot {
    const slot = this.#used[this.#next];
    if (slot?.ends.every(([shard, sequence]) => this.#isOnDisk(shard, sequence)) !== true) {
      return { name: `${BATCHES}${this.#board.newSlot()}`, ends: [] };
    }
    this.#next += 1;
    if (this.#next > TAKEN_MAX) {
      this.#used.splice(0, this.#next);
      this.#next = 0;
    }
    return slot;
  }

  giveBack(slot: BatchSlot): void {
    this.#used.push(slot);
  }

  /** The durable sequence also passes a part that was rolled back. */
  #isOnDisk(shard: Shard, sequence: Commit['sequence']): boolean {
    return shard.isDurable(sequence) && !this.#board.hasLost(shard);
  }
}
