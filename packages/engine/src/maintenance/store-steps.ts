/** Takes the steps of what runs in the store beside writes: a checkpoint, or a pass of compaction. */
import { isSynced, type LogStore } from '@htkv/storage/internal';

import { applyFailure, engineClosed } from '../base/failure.ts';
import type { Committer } from '../commit/committer.ts';

/** After so many commits in the background, a step commits by itself. */
const COMMITS_MAX = 4;

/** Work in steps. */
export interface SteppedWork {
  /** Whether the next step makes the log durable. */
  readonly commitsNext: boolean;
  /** Does the next step; the one after it has to wait for the result. */
  stepSoon(): boolean | Promise<boolean>;
}

export class StoreSteps {
  readonly #store: LogStore;
  readonly #committer: Committer;

  constructor(store: LogStore, committer: Committer) {
    this.#store = store;
    this.#committer = committer;
  }

  /**
   * Does the next step of `work`, and resolves with its result. Rejects with what a write could reject with, and with
   * `ENGINE_CLOSED` once `isWanted` returns false. A step that commits first waits for `onDurable`.
   */
  async take(
    work: SteppedWork,
    isWanted: () => boolean,
    onDurable?: () => Promise<void> | undefined,
  ): Promise<boolean> {
    // No `await` may come between the last check of `isSynced` and the step, or other work could end a segment there.
    for (let round = 0; round < 2 && work.commitsNext && isWanted(); round += 1) {
      try {
        // The commit runs in the background. The step needs another if more was written meanwhile, as at the end of a segment.
        let commits = 0;
        do await this.#committer.whenDone('disk');
        while ((commits += 1) < COMMITS_MAX && isWanted() && !isSynced(this.#store));
      } catch {
        // The step fails too, or repeats what was rolled back and commits that itself.
      }
      const pending = round === 0 && isWanted() && !this.#store.hasEnded ? onDurable?.() : undefined;
      if (pending === undefined) break;
      await pending;
    }
    if (!isWanted() || this.#store.hasEnded) throw engineClosed();
    try {
      const step = work.stepSoon();
      // Its commits include other writes, whose callers may wait for them.
      this.#committer.afterApply();
      this.#committer.boundCopies();
      return await step;
    } catch (error) {
      const failure = applyFailure(error as Error, this.#store.poison !== undefined);
      if (isWanted()) this.#committer.afterFailedApply(failure);
      throw failure;
    }
  }
}
