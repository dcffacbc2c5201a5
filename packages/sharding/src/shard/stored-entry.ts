/** Entries as a shard stores them locally. A key whose value was offloaded moves to another shard with the tier's pointer. */
import type { Awaitable, Entry } from '@htkv/engine';
import type { SetCommand } from '@htkv/state';

import { findIn, type RoutedKey } from '../placement/routed-key.ts';
import { EngineShard, type Shard } from './shard.ts';

/** An entry that moves between shards. Without a version, the target shard chooses one. */
export type MovingEntry = Omit<Entry, 'version'> & { readonly version: number | undefined };

/** The entry of a key, with the tier's pointer where its value was offloaded. */
export function storedIn(shard: Shard, routed: RoutedKey): Awaitable<Entry | undefined> {
  if (shard instanceof EngineShard && routed.system === undefined) {
    return shard.engine.getHeld(shard.location.keyInBase(routed.key));
  }
  const [store, key] = findIn(shard.store, routed);
  return store.getEntry(key);
}

/** The commands that make such an entry in another shard, in one batch: only an entry that is there can get a pointer. */
export function setsOf({ key, system }: RoutedKey, { outside, ...entry }: MovingEntry): SetCommand[] {
  const set: SetCommand = { type: 'set', key, system, ...entry };
  if (outside !== true) return [set];
  // At time 0 no entry has expired, so the second command is applied whenever the first one is.
  return [
    set,
    { type: 'set', key, value: entry.value, timestamp: 0, ifVersion: entry.version, move: 'outside' },
  ];
}
