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
    if (slot?.ends.every(([shard, sequence]) => shard.isDurable(sequence)) !== true) {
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
}

/** The lowest number from which on no slot has one of these names. */
export function slotAfter(names: Iterable<string>): number {
  let next = 0;
  for (const name of names) next = Math.max(next, Number(name.slice(BATCHES.length)) + 1);
  return next;
}
