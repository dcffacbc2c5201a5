/**
 * The interface to which commands are submitted: it orders them and applies them. In one process the store implements
 * it; with a replicated log, the log does. Callers need not know which.
 */

import type { ApplyOutcome, Atomicity, BatchCommand, Command, SingleCommand } from '@htkv/state';

import type { Durability } from './durability.ts';

export interface SubmitOptions {
  /** Default: the submitter's configured durability. */
  readonly durability?: Durability | undefined;
}

export interface SubmitBatchOptions extends SubmitOptions {
  /** Default: a failed condition cancels the batch, and a command with an outdated `version` is skipped. */
  readonly atomic?: Atomicity | undefined;
}

/**
 * Commands are applied in the order in which they are submitted. Their bytes are borrowed until the promise settles.
 *
 * A promise resolves with outcomes once the command is ordered and has the requested durability. A stale or
 * conflicting command resolves too. It rejects with a `TypeError` or `RangeError` if the command is not well
 * formed, and otherwise with a coded error that says whether the command may have been applied.
 */
export interface CommandSubmitter {
  submit(command: SingleCommand, options?: SubmitOptions): Promise<ApplyOutcome>;
  /** A batch has one outcome per item, in order. */
  submit(command: BatchCommand, options?: SubmitOptions): Promise<readonly ApplyOutcome[]>;
  submit(command: Command, options?: SubmitOptions): Promise<ApplyOutcome | readonly ApplyOutcome[]>;
  /** Submits `commands` as one batch: one atomic unit, one outcome per item, in order. */
  submitBatch(
    commands: readonly SingleCommand[],
    options?: SubmitBatchOptions,
  ): Promise<readonly ApplyOutcome[]>;
}
