/** For layers that track the expiry of an engine's entries themselves. */
import type { ExpirySnapshot, ExpiryStart } from '@htkv/store/internal';

import type { KeySpace } from '../engine/key-space.ts';
import type { ChangeFeeds } from '../watch/change-feeds.ts';

/** The current entries, and those that have expired from `start` on, for a watch at `sequence`. The caller must dispose it. */
export function expirySnapshotOf(keys: KeySpace, start: ExpiryStart, sequence: number): ExpirySnapshot {
  return (keys.commitLog as ChangeFeeds).expiry.snapshot(start, sequence);
}
