/** The `clear` of a store whose calls are asynchronous. It is long work, so it waits for compaction instead of doing it. */
import { run } from '../base/awaitable.ts';
import { Slices } from '../base/slices.ts';
import { warnOfUndefinedBounds } from '../input/likely-mistakes.ts';
import type { RangeOptions } from '../input/range.ts';
import { checkSubmitOptions, durabilityOf, type DurabilityOption } from '../input/write-options.ts';
import { clearInBatches, type SubmitDeletes } from '../transaction/clear.ts';
import { trackCommit } from '../transaction/outside-writes.ts';
import type { KvStore } from './kv-store.ts';
import { finishBeforeClose, type StoreHooks } from './store-hooks.ts';

/** `root` is the store below that gets the commits. For `areCostly`, see {@link clearInBatches}. */
export async function clearStore(
  store: KvStore,
  range: RangeOptions | undefined,
  options: DurabilityOption,
  root: StoreHooks = store as StoreHooks,
  areCostly = false,
): Promise<number> {
  warnOfUndefinedBounds(range);
  checkSubmitOptions(options);
  const durability = durabilityOf(options);
  const slices = new Slices();
  const submit: SubmitDeletes = async (deletes) => {
    if (slices.isOver) await slices.pause();
    const waiting = root.freeLocalStore?.waitForRoom?.();
    if (waiting !== undefined) await waiting;
    return (await trackCommit(store, deletes, store.commit(deletes, durability))).outcomes;
  };
  const keys = store.keys(range)[Symbol.asyncIterator]();
  const steps = clearInBatches(keys, submit, Number.POSITIVE_INFINITY, areCostly);
  return finishBeforeClose(store, Promise.resolve(run(steps)));
}
