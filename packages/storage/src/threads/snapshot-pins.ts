/**
 * The oldest open snapshot of each thread, so that nothing that it can see is removed.
 *
 * ```
 * per thread slot, doubles: | open snapshots | sequence of the oldest | when that was taken |
 * ```
 *
 * Snapshots are pinned, and pins are read before space is reclaimed, while holding the writer lock. Snapshots
 * are released without it: a concurrent compaction then keeps a little more than necessary.
 */
import { PIN_NUMBERS, THREAD_SLOTS, type ControlMemory } from './shared-memory.ts';

const COUNT = 0;
const SEQUENCE = 1;
const TAKEN_AT = 2;

/** The oldest snapshot of all threads. */
export interface OldestSnapshot {
  /** Sequence of the last write that the snapshot sees. */
  readonly sequence: number;
  /** Milliseconds since the epoch. */
  readonly takenAt: number;
}

export class SnapshotPins {
  readonly #numbers: Float64Array;

  constructor(control: Pick<ControlMemory, 'pins'>) {
    this.#numbers = control.pins;
  }

  /** Records that the thread of `slot` has `count` snapshots open, the oldest being `oldest`. */
  set(slot: number, count: number, oldest: OldestSnapshot): void {
    const at = slot * PIN_NUMBERS;
    this.#numbers[at + SEQUENCE] = oldest.sequence;
    this.#numbers[at + TAKEN_AT] = oldest.takenAt;
    this.#numbers[at + COUNT] = count;
  }

  /** Records that the thread of `slot` has no snapshots open, or is gone. */
  clear(slot: number): void {
    this.#numbers[slot * PIN_NUMBERS + COUNT] = 0;
  }

  /** Open snapshots of all threads. */
  get count(): number {
    let count = 0;
    for (let slot = 0; slot < THREAD_SLOTS; slot += 1) count += this.#numbers[slot * PIN_NUMBERS + COUNT]!;
    return count;
  }

  /**
   * The lowest sequence and the earliest time of all open snapshots; undefined if none is open. They are those of two
   * snapshots if the clocks of their threads differ.
   */
  get oldest(): OldestSnapshot | undefined {
    let oldest: OldestSnapshot | undefined;
    for (let slot = 0; slot < THREAD_SLOTS; slot += 1) {
      const at = slot * PIN_NUMBERS;
      if (this.#numbers[at + COUNT] === 0) continue;
      oldest = {
        sequence: Math.min(this.#numbers[at + SEQUENCE]!, oldest?.sequence ?? Infinity),
        takenAt: Math.min(this.#numbers[at + TAKEN_AT]!, oldest?.takenAt ?? Infinity),
      };
    }
    return oldest;
  }

  /** The sequence of the oldest snapshot; `Infinity` if none is open. */
  lowest(): number {
    return this.oldest?.sequence ?? Number.POSITIVE_INFINITY;
  }
}
