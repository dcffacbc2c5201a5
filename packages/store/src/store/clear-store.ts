/** The `clear` of a store whose calls are asynchronous. It is long work, so it waits for compaction instead of doing it. */
import { compareBytes } from '@htkv/state';
import { withOwnBytes } from '@htkv/state/internal';

import { run } from '../base/awaitable.ts';
import { Slices } from '../base/slices.ts';
import { checkDefinedBounds } from '../input/likely-mistakes.ts';
import type { RangeOptions } from '../input/range.ts';
import { checkSubmitOptions, durabilityOf, type DurabilityOption } from '../input/write-options.ts';
import { inPages } from '../read/in-pages.ts';
import { clearInBatches, KEYS_PER_BATCH, type SubmitDeletes } from '../transaction/clear.ts';
import type { KvStore } from './kv-store.ts';
import { backendOf, commitTo, finishBeforeClose, type Backend } from './backend.ts';

/** `root` is the backend of the store below that gets the commits. For `areCostly`, see {@link clearInBatches}. `through` gets each batch. */
export async function clearStore(
  store: KvStore,
  range: RangeOptions | undefined,
  options: DurabilityOption,
  root: Backend = backendOf(store),
  areCostly = false,
  through = (submit: SubmitDeletes): SubmitDeletes => submit,
): Promise<number> {
  checkDefinedBounds(range);
  checkSubmitOptions(options);
  const perItem = { ...durabilityOf(options), atomic: 'perItem' } as const;
  const slices = new Slices();
  const submit: SubmitDeletes = async (deletes) => {
    if (slices.isOver) await slices.pause();
    const waiting = root.local()?.waitForRoom();
    if (waiting !== undefined) await waiting;
    return (await commitTo(store, deletes, perItem)).outcomes;
  };
  const keys = keysToClear(store, range);
  const steps = clearInBatches(keys, through(submit), areCostly);
  return finishBeforeClose(store, Promise.resolve(run(steps)));
}

/** A long range ends at the key that is its last after the first batch, or the deletes could follow a writer for ever. */
async function* keysToClear(store: KvStore, range: RangeOptions | undefined): AsyncGenerator<Uint8Array> {
  const own = withOwnBytes(range);
  const reverse = own?.reverse === true;
  const isBeyond = (key: Uint8Array, other: Uint8Array): boolean =>
    compareBytes(key, other) * (reverse ? -1 : 1) > 0;
  let count = 0;
  let last: Uint8Array | undefined;
  for await (const key of inPages(own, (page) => store.keys(page))) {
    if (last !== undefined && isBeyond(key, last)) return;
    if ((count += 1) === KEYS_PER_BATCH) {
      const [end] = await store.keys({ ...own, reverse: !reverse, limit: 1 }).toArray();
      // A program's own store may ignore `reverse`.
      last = end === undefined || isBeyond(key, end) ? undefined : end;
    }
    yield key;
  }
}
