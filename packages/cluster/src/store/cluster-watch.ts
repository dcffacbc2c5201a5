/**
 * The watch of a node. An engine reports no position beyond what it has synced, because a crash could give later sequences to other
 * writes. A replica's writes are already committed in the log, so the position at which its watch starts holds on every node.
 */
import type { Change, ExpireChange, ExpiryWatch, Position } from '@htkv/engine';
import { MappedWatch, sequenceOf, withExpiryOf } from '@htkv/store/internal';

type Item = Change<Position> | ExpireChange<Position>;

export class ClusterWatch extends MappedWatch<Item, Item, Position> {
  readonly #start: number;

  /** `watch` is the replica's, and reports the writes after `start`. */
  constructor(watch: ExpiryWatch<Position>, start: number) {
    // An expiry has the position of its watch as its sequence.
    super(watch, (change) =>
      change.type === 'expire' ? { ...change, sequence: atLeast(start, change.sequence) } : change,
    );
    this.#start = start;
  }

  override get position(): Position {
    return atLeast(this.#start, super.position);
  }
}

function atLeast(start: number, position: Position): Position {
  return Number(sequenceOf(position)) < start ? withExpiryOf(start, position) : position;
}
