/** A position in the commit order of each shard, and its text form: `serial:position.position...` */
import type { Position } from '@htkv/engine';
import { ArgumentTypeError } from '@htkv/state/internal';
import { foreignPosition, isShardPosition, positionOf } from '@htkv/store/internal';

export interface ShardPositions {
  /** The serial of the layout whose shards these are. */
  readonly serial: number;
  readonly sequences: readonly Position[];
}

export function positionText({ serial, sequences }: ShardPositions): string {
  return `${serial}:${sequences.join('.')}`;
}

/** Parses the result of {@link positionText}. Throws `ENGINE_SEQUENCE_COMPACTED` for the position of a store without shards, or a `TypeError`. */
export function positionsOf(text: unknown): ShardPositions {
  if (isShardPosition(text)) {
    const [serial = '', sequences = ''] = text.split(':');
    return { serial: Number(serial), sequences: sequences.split('.').map(Number) };
  }
  const single = positionOf(text);
  if (typeof single === 'number' && Number.isSafeInteger(single) && single >= 0)
    throw foreignPosition(single);
  throw new ArgumentTypeError('`since` must be a position from a watch or commit of this store');
}

/** The text of `positions`, with the positions of some shards replaced. */
export function textAfter(
  { serial, sequences }: ShardPositions,
  changed: readonly (readonly [shard: number, position: Position])[],
): string {
  const all = [...sequences];
  for (const [shard, position] of changed) all[shard] = position;
  return positionText({ serial, sequences: all });
}
