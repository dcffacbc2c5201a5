/** The writes that requests make. A request with an `Idempotency-Key` has a writer of its own, which makes its write once. */
import type { Commit, CommitOptions, DurabilityOption, RangeOptions, SingleInput } from '@htkv/engine';

import type { WriteCondition } from '../wire/entity-tag.ts';

export interface CounterChange extends DurabilityOption {
  readonly key: Uint8Array;
  readonly by: number;
  /** Replaces the expiry time of the counter, which otherwise stays. */
  readonly expiresAt: number | undefined;
  readonly condition: WriteCondition | undefined;
}

export interface RangeDeletion extends DurabilityOption {
  readonly parts: readonly RangeOptions[];
  /** Runs before the first key is deleted. */
  readonly prepare: () => Promise<void>;
}

export interface RequestWriter {
  commit(commands: readonly SingleInput[], options: CommitOptions): Promise<Commit>;
  /** Resolves with the sum. Rejects with `SERVER_CONDITION`. */
  increment(change: CounterChange): Promise<number>;
  /** Resolves with the number of deleted keys. */
  clear(deletion: RangeDeletion): Promise<number>;
}

/** Whether a commit frees space, so that it and the record of its request are accepted when space is short. */
export function isFreeing(commands: readonly SingleInput[], { freesRoom }: CommitOptions): boolean {
  return freesRoom === true || commands.every(({ type }) => type === 'delete');
}
