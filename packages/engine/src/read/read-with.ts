/** A snapshot for the duration of one call. */
import { ArgumentTypeError } from '@htkv/state';

import { isPromise } from '../base/awaitable.ts';
import type { KvSnapshot } from './kv-reader.ts';

/**
 * Calls `read` with `view` and disposes it. Throws a `TypeError` if `read` returns a promise, since its later
 * reads would find the snapshot disposed.
 */
export function readWith<Result>(view: KvSnapshot, read: (view: KvSnapshot) => Result): Result {
  // The oldest supported Node does not know `using` declarations.
  let result: Result;
  try {
    result = read(view);
  } finally {
    view[Symbol.dispose]();
  }
  if (!isPromise(result)) return result;
  // The promise will reject at its next read; the caller gets the error here instead.
  result.then(undefined, () => undefined);
  throw new ArgumentTypeError('expected a function that returns no promise; use snapshot() to read on later');
}

/** Throws a `TypeError` unless `read` is a function. */
export function checkFunction(read: unknown, name: string): void {
  if (typeof read === 'function') return;
  throw new ArgumentTypeError(
    `expected ${name} to be a function, got ${read === null ? 'null' : `a ${typeof read}`}`,
  );
}
