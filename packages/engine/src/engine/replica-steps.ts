/** The repairs of a replica that a cluster needs beyond the public calls. */
import type { Entry } from '@htkv/state';
import { resetCommandTime, skipTo } from '@htkv/storage/internal';

import type { SingleNodeEngine } from './single-node-engine.ts';

const KEYS_PER_STEP = 1_024;

/** Replaces the damaged record of a key by `entry`, as `getHeld` of another replica returns it. Takes no sequence. */
export function mendEntry(engine: SingleNodeEngine, key: Uint8Array, entry: Entry, system?: true): void {
  const { writes } = engine.parts;
  writes.mend(key, entry, system);
  writes.finishSync('memory');
}

/** Makes the next write continue after this sequence and version. A watch from before them is refused as compacted. */
export async function skipAhead(
  engine: SingleNodeEngine,
  lastSequence: number,
  highestVersion: number,
): Promise<void> {
  await engine.flush();
  const { store, counter } = engine.parts;
  skipTo(store, lastSequence, highestVersion);
  counter.observe(highestVersion);
}

/**
 * Lets the time of a replica begin again, at whatever its clock says next. Replicas differ in which expired entries and
 * tombstones they have compacted, so first all of them are made too old to decide anything. Requires that no snapshot is
 * open, since it would keep them. Blocks for O(expired entries + segments with tombstones).
 */
export function rewindTime(engine: SingleNodeEngine, now: number, graceMs: number): void {
  const { store } = engine.parts;
  store.compactor.noteCommandTime(now + graceMs);
  for (;;) {
    const sweep = store.withLock(() => store.compactor.beginSweep(now));
    while (sweep?.isDone === false) sweep.step(KEYS_PER_STEP);
    if (sweep === undefined || sweep.keysSwept === 0) break;
  }
  store.time.reset(0);
  resetCommandTime(store);
  const restamp = store.time.beginRestamping();
  while (!restamp());
}
