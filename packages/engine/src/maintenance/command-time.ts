/**
 * The time according to commands, for stores in which commands rather than the clock decide the age of a
 * deletion.
 */
import { isConditional, type BatchCommand } from '@htkv/state';

import type { CheckedConfig } from '../config/store-config.ts';

/** How long a deletion affects the outcome of commands: for ever if forgetting it is only a matter of space. */
export function decidedGraceMs(config: CheckedConfig): number {
  return config.tombstoneGraceBy === 'commands' ? config.tombstoneGraceMs : Number.POSITIVE_INFINITY;
}

/**
 * The earliest timestamp of a batch and its items, `now` where none is given; undefined for an empty batch.
 * O(items).
 */
export function commandTime(batch: BatchCommand, now: number): number | undefined {
  let earliest = isConditional(batch) ? (batch.timestamp ?? now) : undefined;
  for (const { timestamp = now } of batch.commands) {
    if (earliest === undefined || timestamp < earliest) earliest = timestamp;
  }
  return earliest;
}
