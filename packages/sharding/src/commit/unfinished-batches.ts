/** What this thread knows of the batches that some shards lack, and its attempts to complete them. */
import { realTime, type Steps } from '@htkv/store/internal';

import type { LayoutBoard } from '../placement/layout-board.ts';
import type { Shard } from '../shard/shard.ts';
import type { Shards } from '../shard/shards.ts';
import { completeBatches } from './complete-batches.ts';
import { MissingWrites } from './missing-writes.ts';

/** Watches wait for an unfinished batch, so it is also tried while nothing is written. */
const RETRY_MS = 1000;

export class UnfinishedBatches {
  readonly #shards: Shards;
  readonly #board: LayoutBoard;
  readonly #retry: () => void;
  /** The result of the last attempt, which holds until the turn advances. */
  #last: { readonly turn: number; readonly missing: MissingWrites } | undefined;
  #cancelRetry: (() => void) | undefined;

  /** `retry` calls {@link complete} with the locks that it needs. */
  constructor(shards: Shards, board: LayoutBoard, retry: () => void) {
    this.#shards = shards;
    this.#board = board;
    this.#retry = retry;
  }

  /** The writes that are missing in `shards` at least; undefined if only {@link complete} can tell. It takes no lock. */
  known(shards: readonly Shard[]): MissingWrites | undefined {
    const board = this.#board;
    if (!shards.some(({ index }) => board.isMarked(index))) return MissingWrites.NONE;
    if (shards.some(({ index }) => board.isRunning(index))) return undefined;
    return this.#last?.turn === board.turn && !this.#last.missing.isEmpty ? this.#last.missing : undefined;
  }

  /** Writes the missing parts for which there is space, and returns the rest. Requires that nothing else writes to any shard. */
  *complete(): Steps<MissingWrites> {
    const board = this.#board;
    const { all } = this.#shards;
    if (!all.some(({ index }) => board.isMarked(index))) return MissingWrites.NONE;
    this.#cancelRetry ??= realTime.whenever(RETRY_MS, () => {
      this.#cancelRetry = undefined;
      this.#retry();
    });
    const turn = board.nextTurn();
    const missing = new MissingWrites(yield* completeBatches(all));
    for (const shard of all) board.mark(shard.index, missing.lacks(shard));
    this.#last = { turn, missing };
    return missing;
  }

  end(): void {
    this.#cancelRetry?.();
  }
}
