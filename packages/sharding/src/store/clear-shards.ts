/** The `clear` of shards that are engines: in one batch if the range fits, and otherwise in batches that are atomic each. */
import type { DurabilityOption, KvStore, RangeOptions } from '@htkv/engine';
import { spareMemoryIn } from '@htkv/engine/internal';
import { withOwnBytes } from '@htkv/state/internal';
import {
  checkDefinedBounds,
  checkSubmitOptions,
  clearAtOnce,
  clearInBatches,
  clearStore,
  durabilityOf,
  run,
  runAtOnce,
  wait,
  type SubmitDeletes,
} from '@htkv/store/internal';

import { isOutOfSpace } from '../base/failure.ts';
import type { ShardGroup } from './shard-group.ts';
import type { ShardedSnapshot } from '../snapshot/sharded-snapshot.ts';

type Store = KvStore & { snapshot(): ShardedSnapshot };

export async function clearShards(
  store: Store,
  group: ShardGroup,
  lent: RangeOptions | undefined,
  options: DurabilityOption,
): Promise<number> {
  checkDefinedBounds(lent);
  checkSubmitOptions(options);
  const range = withOwnBytes(lent);
  const perItem = { ...durabilityOf(options), atomic: 'perItem' } as const;
  const submit: SubmitDeletes = async (deletes) => (await store.commit(deletes, perItem)).outcomes;
  function* keys(): Generator<Uint8Array> {
    const snapshot = store.snapshot();
    try {
      yield* snapshot.keys(range);
    } finally {
      snapshot[Symbol.dispose]();
    }
  }
  // The result is wrapped, because the steps of engines must not wait.
  const withLocks = <Result>(step: () => Result): Result => runAtOnce(group.still(() => wait([step()])))[0]!;
  // Each shard remembers the whole batch.
  const spareBytes = (): number => spareMemoryIn(group.all[0]!.engine) / group.all.length;
  try {
    const count = await run(clearAtOnce(keys(), submit, withLocks, spareBytes));
    if (count !== undefined) return count;
  } catch (error) {
    if (!isOutOfSpace(error)) throw error;
  }
  // The keys of an unfinished batch come last: deleting the others makes space to finish it.
  const missing = runAtOnce(group.still((_, found) => wait(found)));
  const last = new Set<Uint8Array>();
  const through =
    (submitOthers: SubmitDeletes): SubmitDeletes =>
    (deletes) => {
      for (const command of deletes) if (missing.hasAny([command])) last.add(command.key);
      const others = deletes.filter((command) => !missing.hasAny([command]));
      return others.length === 0 ? [] : submitOthers(others);
    };
  const count = await clearStore(store, range, options, undefined, false, through);
  return count + (await run(clearInBatches(last.values(), submit)));
}
