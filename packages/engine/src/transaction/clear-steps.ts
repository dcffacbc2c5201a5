/**
 * Clears a range: as one atomic unit if it is small enough, else in batches that are atomic each. There is no
 * command for a range. Each key has a delete of its own, so every replica decides alike, in the same order and
 * from the same state.
 */
import { errorCode, type ApplyOutcome, type DeleteCommand } from '@htkv/state';

/** Maximum number of keys in one unit: about half a second under the writer lock. */
const KEYS_AT_ONCE = 262_144;
/**
 * Size limits of one of several batches: small enough for the least memory, large enough to make a commit
 * worthwhile.
 */
const KEYS_PER_BATCH = 1024;
const BYTES_PER_BATCH = 256 * 1024;

/** Deletes of all `keys`; undefined if there are too many for one unit. A key that is absent by then is skipped. */
export function clearAtOnce(keys: Iterable<Uint8Array>): readonly DeleteCommand[] | undefined {
  const deletes: DeleteCommand[] = [];
  for (const key of keys) {
    if (deletes.length === KEYS_AT_ONCE) return undefined;
    deletes.push({ type: 'delete', key, ifPresent: true });
  }
  return deletes;
}

/** Deletes of `keys` in batches. `keys` may grow in the meantime, and a key that is absent by then is skipped. */
export function* clearSteps(
  keys: Iterable<Uint8Array>,
): Generator<readonly DeleteCommand[], void, undefined> {
  let batch: DeleteCommand[] = [];
  let bytes = 0;
  for (const key of keys) {
    batch.push({ type: 'delete', key, ifPresent: true });
    bytes += key.length;
    if (batch.length < KEYS_PER_BATCH && bytes < BYTES_PER_BATCH) continue;
    yield batch;
    batch = [];
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}

export function countRemoved(outcomes: readonly ApplyOutcome[]): number {
  return outcomes.reduce((count, outcome) => (outcome === 'removed' ? count + 1 : count), 0);
}

/** Throws `error` unless it means that a batch was refused for its size, with nothing done. */
export function requireTooLarge(error: unknown): void {
  if (errorCode(error) !== 'STORAGE_BATCH_TOO_LARGE') throw error;
}
