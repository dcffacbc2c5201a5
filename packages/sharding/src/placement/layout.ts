/**
 * Which shard a key belongs to. A store has a number of shards; while it is resized, it has two, and each key that belongs
 * to another shard by the second number is in one or the other until it was moved.
 *
 * A layout is one integer, so that threads read it at once: | serial, 13 bits | to, 9 | from, 9 |
 */
import { jumpHash } from './jump-hash.ts';

export const SHARDS_MAX = 256;

const BITS = 9;
const MASK: number = (1 << BITS) - 1;
const SERIAL_MASK: number = (1 << (31 - 2 * BITS)) - 1;

export class Layout {
  readonly word: number;
  /** The number of shards; while the store is resized, the number before the resize. */
  readonly from: number;
  /** The number of shards that the store has or will have. */
  readonly to: number;

  constructor(word: number) {
    this.word = word;
    this.from = word & MASK;
    this.to = (word >>> BITS) & MASK;
  }

  /** The layout that follows this one. */
  next(from: number, to: number): Layout {
    return Layout.of(from, to, this.serial + 1);
  }

  static of(from: number, to: number, serial = 0): Layout {
    return new Layout(((serial & SERIAL_MASK) << (2 * BITS)) | (to << BITS) | from);
  }

  /** The layout's serial number. It persists across restarts, and wraps to 0 after {@link SERIAL_MASK}. */
  get serial(): number {
    return this.word >>> (2 * BITS);
  }

  /** Whether `serial` is later than `other`, assuming they differ by less than half the serial range. */
  static isLater(serial: number, other: number): boolean {
    const distance = (serial - other) & SERIAL_MASK;
    return distance > 0 && distance <= SERIAL_MASK >> 1;
  }

  get isMoving(): boolean {
    return this.from !== this.to;
  }

  /** Differs between consecutive layouts. */
  get parity(): 0 | 1 {
    return (this.serial & 1) as 0 | 1;
  }

  /** The number of shards that hold keys. */
  get width(): number {
    return Math.max(this.from, this.to);
  }

  /** Whether a key with this hash is found in that shard. */
  allows(hash: number, shard: number): boolean {
    return this.source(hash) === shard || this.target(hash) === shard;
  }

  /** The shard of a key with this hash before the resize. */
  source(hash: number): number {
    return this.from === 1 ? 0 : jumpHash(hash, this.from);
  }

  /** The shard of a key with this hash after the resize. */
  target(hash: number): number {
    return this.to === 1 ? 0 : jumpHash(hash, this.to);
  }
}
