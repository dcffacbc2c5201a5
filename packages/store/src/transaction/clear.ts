/**
 * Clears a range: as one atomic unit if it is small enough, else in batches that are atomic each. There is no
 * command for a range. Each key has a delete of its own, so every replica decides alike, in the same order and
 * from the same state.
 */
import { errorCode, type ApplyOutcome, type DeleteCommand } from '@htkv/state';

import { isPromise, wait, type Awaitable, type Steps } from '../base/awaitable.ts';
import { catchDamage } from '../base/damage.ts';
import { BatchSplitter, mayBeTooLarge } from './batch-splitter.ts';

/** Maximum number of keys in one unit: about half a second under the writer lock. */
const KEYS_AT_ONCE = 262_144;
/** The memory that a key of such a unit takes until it is applied, unless its copies take more, and the memory that there always is. */
const KEY_MEMORY_BYTES = 400;
const KEY_COPIES = 4;
const MEMORY_BYTES_MIN = 16_384 * KEY_MEMORY_BYTES;
/**
 * Size limits of one of several batches: small enough for the least memory, large enough to make a commit
 * worthwhile.
 */
export const KEYS_PER_BATCH = 1024;
export const BYTES_PER_BATCH: number = 256 * 1024;
/** Documents that take several milliseconds to delete with their index entries, before and after that code is compiled. */
const COSTLY_KEYS_FIRST = 16;
const COSTLY_KEYS_MAX = 128;

/** Applies deletes as one atomic unit. */
export type SubmitDeletes = (deletes: readonly DeleteCommand[]) => Awaitable<readonly ApplyOutcome[]>;

/**
 * Reads `keys` and deletes them as one unit, under one hold of the writer lock, and returns the number of removed ones.
 * Undefined, with nothing done, if they are too many for one unit, or for the `spareBytes` of memory.
 */
export function* clearAtOnce(
  keys: Iterable<Uint8Array>,
  submit: SubmitDeletes,
  withLock: <Result>(step: () => Result) => Result,
  spareBytes: () => number | undefined,
): Steps<number | undefined> {
  const submitAll = (): ReturnType<SubmitDeletes> | undefined => {
    const deletes: DeleteCommand[] = [];
    let [bytes, bytesMax] = [0, MEMORY_BYTES_MIN];
    for (const key of keys) {
      if (bytes >= bytesMax && bytesMax === MEMORY_BYTES_MIN) bytesMax = spareBytes() ?? Infinity;
      if (bytes >= bytesMax || deletes.length >= KEYS_AT_ONCE) return undefined;
      bytes += Math.max(KEY_MEMORY_BYTES, KEY_COPIES * key.length);
      deletes.push({ type: 'delete', key, ifPresent: true });
    }
    return deletes.length === 0 ? [] : submitPastDamage(deletes, submit);
  };
  try {
    const outcomes = yield* wait(withLock(submitAll));
    return outcomes && countRemoved(outcomes);
  } catch (error) {
    if (errorCode(error) === 'STORAGE_BATCH_TOO_LARGE') return undefined;
    throw error;
  }
}

/**
 * Deletes `keys` in batches, and returns the number of removed ones. Keys may be added in the meantime, and a key that is absent
 * by then is skipped. If deletes `areCostly`, only a range of one batch is
 * deleted in commits of that size.
 */
export function* clearInBatches(
  keys: Iterator<Uint8Array> | AsyncIterator<Uint8Array>,
  submit: SubmitDeletes,
  areCostly = false,
): Steps<number> {
  let splitter: BatchSplitter | undefined;
  let count = 0;
  let isDone = false;
  try {
    while (!isDone) {
      const deletes: DeleteCommand[] = [];
      for (let bytes = 0; deletes.length < KEYS_PER_BATCH && bytes < BYTES_PER_BATCH;) {
        const pending = keys.next();
        const next = isPromise(pending) ? yield* wait(pending) : pending;
        isDone = next.done === true;
        if (next.done === true) break;
        deletes.push({ type: 'delete', key: next.value, ifPresent: true });
        bytes += next.value.length;
      }
      splitter ??=
        areCostly && !isDone ? new BatchSplitter(COSTLY_KEYS_FIRST, COSTLY_KEYS_MAX) : new BatchSplitter();
      const commit: SubmitDeletes = (part) => submitPastDamage(part, submit);
      count += countRemoved(yield* splitter.submit(deletes, commit, mayFitIfFewer));
    }
  } finally {
    if (!isDone) yield keys.return?.();
  }
  return count;
}

/** The reserve of a full store may be too small for a batch, and the first deletes free space for the others. */
function mayFitIfFewer(error: unknown): boolean {
  return mayBeTooLarge(error) || /^STORAGE_(?:NO_SPACE|FULL)$/.test(errorCode(error) ?? '');
}

/** A damaged key takes no condition. Without it, a key that another writer has just deleted counts as removed too. */
function submitPastDamage(
  deletes: readonly DeleteCommand[],
  submit: SubmitDeletes,
): ReturnType<SubmitDeletes> {
  return catchDamage(
    () => submit(deletes),
    () => submit(deletes.map(({ type, key }) => ({ type, key }))),
  );
}

function countRemoved(outcomes: readonly ApplyOutcome[]): number {
  return outcomes.reduce((count, outcome) => (outcome === 'removed' ? count + 1 : count), 0);
}
