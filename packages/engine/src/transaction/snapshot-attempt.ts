/** Transactions of an engine: each attempt reads from a snapshot. */
import { ArgumentTypeError, errorCode, type BatchCommand } from '@htkv/state';

import { isPromise } from '../base/awaitable.ts';
import { tooManyConflicts } from '../base/failure.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import type { KvTransaction } from './kv-transaction.ts';
import type { Attempted } from './run-transaction.ts';
import { Transaction } from './transaction.ts';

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
 * Runs the attempts of a synchronous transaction. `commit` returns false, with nothing done, if something that the attempt has
 * read was changed. Throws a `TypeError` if `body` returns a promise.
 */
export function runTransactionSync<Result, View extends KvSnapshot>(
  snapshot: () => View,
  commit: (transaction: Transaction, view: View) => boolean,
  body: (transaction: KvTransaction) => Result,
  attempts: number,
): Result {
  for (let attempt = 1; attempt <= attempts; attempt += 1) {
    const view = snapshot();
    const transaction = new Transaction(view, attempt);
    try {
      const result = body(transaction);
      requireNoPromise(result);
      if (!transaction.hasWritten || commit(transaction, view)) return result;
    } catch (error) {
      if (!isRollback(error)) throw error;
    } finally {
      transaction.end();
      view[Symbol.dispose]();
    }
  }
  throw tooManyConflicts(attempts);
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
