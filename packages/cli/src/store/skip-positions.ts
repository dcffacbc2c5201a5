/** Separates the positions of a new directory from those of the store that it was made from. */
import type { SingleNodeEngine } from '@htkv/engine';
import { skipAhead } from '@htkv/engine/internal';
import { countersAfter } from '@htkv/store/internal';

/**
 * Lets `target` continue far above the source's `sequence`, as a restored directory does, so that it refuses the source's positions.
 * Those of PostgreSQL follow the clock, and stay far ahead anyway.
 */
export function skipPositions(target: SingleNodeEngine, sequence: number): Promise<void> {
  const now = Date.now();
  return skipAhead(target, countersAfter([{ sequence, version: 0 }], now, now).sequence, 0);
}
