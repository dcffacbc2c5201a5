/** Transactions of an engine: each attempt reads from a snapshot. */
import {
  ArgumentTypeError,
  changesState,
  errorCode,
  type ApplyOutcome,
  type BatchCommand,
} from '@htkv/state';

import { tooManyConflicts } from '../base/failure.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import { isPromise } from '../read/read-with.ts';
import type { KvTransaction, TransactionOptions } from './kv-transaction.ts';
import { checkTransaction, type Attempted } from './run-transaction.ts';
import { Transaction } from './transaction.ts';

export interface SyncSurroundings {
  snapshot(): KvSnapshot;
  submit(command: BatchCommand): readonly ApplyOutcome[];
  /** Runs `step` while no other thread writes. */
  alone<Result>(step: () => Result): Result;
  /** Runs `step` under the writer lock. */
  withLock<Result>(step: () => Result): Result;
  /** Whether `view` still shows the current state. Requires the writer lock. */
  isLatest(view: KvSnapshot): boolean;
}

/** The result of `body` and what it writes; undefined if what it has read was rolled back. */
export async function attemptOn<Result>(
  view: KvSnapshot,
  body: (transaction: KvTransaction) => Result | Promise<Result>,
  attempt: number,
): Promise<Attempted<Result, BatchCommand> | undefined> {
  const transaction = new Transaction(view, attempt);
  try {
    const result = await body(transaction);
    return { result, command: transaction.command() };
  } catch (error) {
    if (isRollback(error)) return undefined;
    throw error;
  } finally {
    // Later writes would be silently lost, so they throw.
    transaction.end();
    view[Symbol.dispose]();
  }
}

/**
 * Runs a transaction synchronously and while no other thread writes, so only writes that `body` makes outside
 * of its transaction can cause a conflict. Throws a `TypeError` if `body` returns a promise.
 */
export function runTransactionSync<Result>(
  surroundings: SyncSurroundings,
  body: (transaction: KvTransaction) => Result,
  options: TransactionOptions,
): Result {
  const attempts = checkTransaction(body, options);
  return surroundings.alone(() => attemptSync(surroundings, body, attempts));
}

function attemptSync<Result>(
  surroundings: SyncSurroundings,
  body: (transaction: KvTransaction) => Result,
  attempts: number,
): Result {
  for (let attempt = 1; attempt <= attempts; attempt += 1) {
    const view = surroundings.snapshot();
    const transaction = new Transaction(view, attempt);
    try {
      const result = body(transaction);
      requireNoPromise(result);
      if (!transaction.hasWritten || surroundings.withLock(() => commit(surroundings, transaction, view)))
        return result;
    } catch (error) {
      if (!isRollback(error)) throw error;
    } finally {
      transaction.end();
      view[Symbol.dispose]();
    }
  }
  throw tooManyConflicts(attempts);
}

/**
 * Commits the writes of a transaction; false, with nothing done, if something that it has read was changed. Requires
 * the writer lock.
 */
function commit(surroundings: SyncSurroundings, transaction: Transaction, view: KvSnapshot): boolean {
  const command = transaction.command(surroundings.isLatest(view));
  return command === undefined || surroundings.submit(command).every(changesState);
}

/** Writes that it has read were rolled back, which is treated like a change by another writer. */
function isRollback(error: unknown): boolean {
  return errorCode(error) === 'STORAGE_SNAPSHOT_REVOKED';
}

function requireNoPromise(result: unknown): void {
  if (!isPromise(result)) return;
  // The promise will reject at its next use of the transaction; the caller gets the error here instead.
  result.then(undefined, () => undefined);
  throw new ArgumentTypeError(
    'expected a function that returns no promise; use transaction() for one that does',
  );
}
