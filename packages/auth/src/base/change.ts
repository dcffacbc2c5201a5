/**
 * Optimistic concurrency for changes: read, decide, write one atomic batch under the condition that what was read has
 * not changed, and retry if it has. Of two concurrent changes to the same records, on whatever thread or machine,
 * both succeed, one after the other, and neither overwrites the other.
 *
 * A conflict means that another change succeeded, so not all can fail forever.
 */
import type { BatchOptions, SingleInput } from '@htkv/engine';

import { submitFreeing, type AuthStore } from './auth-store.ts';
import { contended } from './failure.ts';

export interface PlannedChange<Result> {
  /** The writes, with conditions on everything that `plan` has read; empty if there is nothing to do. */
  readonly writes: readonly SingleInput[];
  readonly result: Result;
  /** Whether the writes are deletions, apart from a record that is rewritten unchanged. */
  readonly freesRoom?: boolean | undefined;
}

/** Far more attempts than a thousand writers to one record need; it ends the loop if a store always refuses. */
const ATTEMPTS_MAX = 10_000;

/**
 * Makes the change that `plan` returns, and resolves with its result. `plan` reads the current state, and is
 * called again after a conflict; an error that it throws ends the change. Rejects with `AUTH_CONTENDED`, or
 * with the store's error.
 */
export async function change<Result>(
  store: AuthStore,
  plan: () => PlannedChange<Result>,
  durability?: BatchOptions['durability'],
): Promise<Result> {
  const options: BatchOptions =
    durability === undefined ? { atomic: 'allOrNothing' } : { atomic: 'allOrNothing', durability };
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
    const { writes, result, freesRoom = false } = plan();
    if (writes.length === 0) return result;
    const outcomes = await (freesRoom
      ? submitFreeing(store, writes, options)
      : store.submitBatch(writes, options));
    if (outcomes.every((outcome) => outcome === 'applied' || outcome === 'removed')) return result;
  }
  throw contended(ATTEMPTS_MAX);
}
