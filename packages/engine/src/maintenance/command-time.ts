/**
 * The time according to commands, for stores in which commands rather than the clock decide the age of a
 * deletion.
 */
import type { Command } from '@htkv/state';
import { isConditional } from '@htkv/state/internal';

import type { CheckedConfig } from '../config/store-config.ts';

/** How long a deletion affects the outcome of commands: for ever if forgetting it is only a matter of space. */
export function decidedGraceMs(config: CheckedConfig): number {
  return config.tombstoneGraceBy === 'commands' ? config.tombstoneGraceMs : Number.POSITIVE_INFINITY;
}

/**
 * The earliest timestamp of a command and its items, `now` where none is given; undefined for an empty batch.
 * O(items).
 */
export function commandTime(command: Command, now: number): number | undefined {
  if (command.type !== 'batch') return command.timestamp ?? now;
  let earliest = isConditional(command) ? (command.timestamp ?? now) : undefined;
  for (const { timestamp = now } of command.commands) {
    if (earliest === undefined || timestamp < earliest) earliest = timestamp;
  }
  return earliest;
}
