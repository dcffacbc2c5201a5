/** The `clear` of all adapters: that of a store, without the keys that the library maintains. */
import type { DurabilityOption, KvStore, RangeOptions } from '@htkv/store';
import {
  backendOf,
  checkSubmitOptions,
  clearAtOnce,
  clearInBatches,
  finishBeforeClose,
  isPrefixedView,
  run,
  unheld,
  type Steps,
  type SubmitDeletes,
} from '@htkv/store/internal';

import { OwnKeys } from './own-keys.ts';

/** A `limit` counts only deleted keys. `listing` is the store, or a snapshot of it. */
export async function clearOwnKeys(
  store: KvStore,
  { limit = Number.POSITIVE_INFINITY, reverse, ...bounds }: RangeOptions,
  options: DurabilityOption,
  listing: Pick<KvStore, 'keys'> = store,
): Promise<void> {
  checkSubmitOptions(options);
  // Forwards where the order does not matter, so that indexes come before their documents.
  const range = { ...bounds, reverse: reverse === true && Number.isFinite(limit) };
  const keys = listing.keys(range);
  if (limit === 0) return;
  const own = new OwnKeys(store);
  const submit: SubmitDeletes = (deletes) => store.submitBatch(deletes, { ...options, atomic: 'perItem' });
  const whole = isPrefixedView(store) ? store.whole.store : store;
  const steps = store.supports.synchronous
    ? clearSynchronous(() => selectNow(keys as unknown as Iterable<Uint8Array>, own, limit), submit, whole)
    : clearInBatches(select(unheld(listing.keys(range)), own, limit), submit);
  await finishBeforeClose(whole, run(steps));
}

/** As in an engine, a range that fits in one batch is deleted atomically, before the call returns. */
function* clearSynchronous(
  keys: () => Generator<Uint8Array>,
  submit: SubmitDeletes,
  whole: KvStore,
): Steps<number> {
  const spareBytes = (): number => backendOf(whole).spareMemoryBytes();
  const count = yield* clearAtOnce(keys(), submit, (step) => step(), spareBytes);
  return count ?? (yield* clearInBatches(keys(), submit));
}

function* selectNow(keys: Iterable<Uint8Array>, own: OwnKeys, limit: number): Generator<Uint8Array> {
  let left = limit;
  for (const key of keys) {
    if (own.has(key) !== true) continue;
    yield key;
    left -= 1;
    if (left === 0) return;
  }
}

async function* select(
  keys: AsyncIterable<Uint8Array>,
  own: OwnKeys,
  limit: number,
): AsyncGenerator<Uint8Array> {
  let left = limit;
  for await (const key of keys) {
    if (!(await own.has(key))) continue;
    yield key;
    left -= 1;
    if (left === 0) return;
  }
}
