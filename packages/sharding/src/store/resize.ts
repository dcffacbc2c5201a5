/** Changes the number of shards while the store is in use. Only keys that belong to another shard by the new number move. */
import type { Awaitable, RangeOptions } from '@htkv/engine';
import { collectInSlices, pagesOf, realTime } from '@htkv/store/internal';

import type { PartWriting } from '../commit/apply-parts.ts';
import { keyHash } from '../placement/key-hash.ts';
import type { Layout } from '../placement/layout.ts';
import { routedKey, type RoutedKey } from '../placement/routed-key.ts';
import { moveKeys } from '../resize/move-keys.ts';
import { Pace } from '../resize/pace.ts';
import type { Shard } from '../shard/shard.ts';
import { systemNamesIn } from '../shard/system-names.ts';
import type { ShardGroup } from './shard-group.ts';

/** Keys that are looked at together. */
const KEYS_PER_STEP = 256;

/**
 * Moves every key that has to, and resolves when that is on disk. `isOver` returns whether the store closes; then the rest is
 * moved when it is opened again.
 */
export async function moveAll(group: ShardGroup, layout: Layout, isOver: () => boolean): Promise<boolean> {
  const { all } = group.shards;
  const sync = async (): Promise<void> => {
    await group.complete();
    await Promise.all(all.map((shard) => shard.sync()));
  };
  // A move reads its keys. They are no longer written where they are, so one sync serves all moves.
  await sync();
  group.board.markSynced(layout);
  const names = [undefined, ...(await systemNamesIn(group.shards.at(0)))];
  for (const shard of group.inReadingOrder(layout)) {
    const loses = layout.to > layout.from ? shard.index < layout.from : shard.index >= layout.to;
    if (!loses) continue;
    for (const name of names) if (!(await moveFrom(group, shard, name, layout, isOver))) return false;
  }
  await sync();
  return !isOver();
}

/** Moves the keys of a package, or with an undefined `name` those of users. */
async function moveFrom(
  group: ShardGroup,
  source: Shard,
  name: string | undefined,
  layout: Layout,
  isOver: () => boolean,
): Promise<boolean> {
  const store = name === undefined ? source.store : source.store.system(name);
  const pace = new Pace();
  const list = (rest: RangeOptions): Awaitable<Uint8Array[]> => collectInSlices(store.keys(rest));
  if (isOver()) return false;
  for await (const keys of pagesOf({}, KEYS_PER_STEP, list, { afterStep: realTime.nextTurn })) {
    if (isOver()) return false;
    for (const [index, moving] of Map.groupBy(keys, (key) => layout.target(keyHash(key)))) {
      if (index === source.index) continue;
      const routed = moving.map((key) => routedKey(name, key));
      await moveTo(group, pace, group.writingBy(layout), source, group.shards.at(index), routed);
    }
  }
  return true;
}

async function moveTo(
  group: ShardGroup,
  pace: Pace,
  writing: PartWriting,
  source: Shard,
  target: Shard,
  keys: readonly RoutedKey[],
): Promise<void> {
  for (let rest = keys; rest.length > 0;) {
    const moving = rest.slice(0, pace.keys);
    const begin = realTime.now();
    const steps = group.alone([source, target], (missing) => {
      missing.requireNoneOf(moving);
      return moveKeys(writing, source, target, moving);
    });
    const count = await group.run(steps);
    pace.note(count, realTime.now() - begin);
    rest = rest.slice(count);
    await realTime.nextTurn();
  }
}
