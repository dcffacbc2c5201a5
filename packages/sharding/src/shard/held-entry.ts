/** Entries as a shard holds them. A key whose value a tier has moved outside goes to another shard with the place of the value. */
import type { Awaitable, Entry } from '@htkv/engine';
import type { SetCommand } from '@htkv/state';

import { findIn, type PlacedKey } from '../placement/placed-key.ts';
import { EngineShard, type Shard } from './shard.ts';

/** Without a version, the shard that it goes to chooses one. */
export type MovingEntry = Omit<Entry, 'version'> & { readonly version: number | undefined };

/** As `getHeld` of an engine. */
export function heldIn(shard: Shard, placed: PlacedKey): Awaitable<Entry | undefined> {
  if (shard instanceof EngineShard && placed.system === undefined) {
    return shard.engine.getHeld(shard.place.keyInBase(placed.key));
  }
  const [store, key] = findIn(shard.store, placed);
  return store.getEntry(key);
}

/** The commands that make such an entry in another shard, in one batch: only an entry that is there can get a place. */
export function setsOf({ key, system }: PlacedKey, { outside, ...entry }: MovingEntry): SetCommand[] {
  const set: SetCommand = { type: 'set', key, system, ...entry };
  if (outside !== true) return [set];
  // At time 0 no entry has expired, so the second command is applied whenever the first one is.
  return [
    set,
    { type: 'set', key, value: entry.value, timestamp: 0, ifVersion: entry.version, move: 'outside' },
  ];
}
