/** Makes the command of a commit. */
import type { BatchCommand } from '@htkv/state';

import { commandFrom, type SingleInput } from '../input/command-input.ts';
import type { CommitOptions, Receipt } from '../input/commit-options.ts';
import { checkCommitOptions } from '../input/write-options.ts';
import { rangeConditions } from '../range/range-content.ts';

/** A batch, and what only the store that applies it has to know. */
export interface CommitBatch extends BatchCommand {
  /** As in {@link CommitOptions}. */
  readonly freesRoom?: boolean | undefined;
  readonly receipt?: Receipt | undefined;
}

/** Throws a `TypeError` or `RangeError`, also for a `receipt`, which a store has to support. */
export function commitCommand(commands: readonly SingleInput[], options: CommitOptions): CommitBatch {
  checkCommitOptions(options);
  const { atomic, conditions, freesRoom } = options;
  const ranges = options.ranges === undefined ? undefined : rangeConditions(options.ranges);
  const batch = commandFrom({ type: 'batch', commands, atomic, conditions, ranges }) as BatchCommand;
  return freesRoom === true ? { ...batch, freesRoom } : batch;
}

/** As {@link commitCommand}, for a store that takes receipts. */
export function commitWithReceipt(commands: readonly SingleInput[], options: CommitOptions): CommitBatch {
  if (options?.receipt === undefined) return commitCommand(commands, options);
  const { receipt, ...others } = options;
  return { ...commitCommand(commands, others), receipt };
}
