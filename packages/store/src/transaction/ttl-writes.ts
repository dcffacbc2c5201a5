/**
 * A `ttl` in a transaction counts from the commit, because the attempt may wait for its turn or its callback for longer than that.
 * An attempt that reads such a write back sees an expiry time, so there it counts from that read.
 */
import type { Clocked } from '../base/clock.ts';
import type { OwnWrite } from './own-writes.ts';

/** Writes share it, so that a document and its index entries expire together. */
export class TtlStart {
  readonly #clock: Clocked;
  #time: number | undefined;

  constructor(clock: Clocked) {
    this.#clock = clock;
  }

  get isFixed(): boolean {
    return this.#time !== undefined;
  }

  /** The first use fixes it. */
  get time(): number {
    return (this.#time ??= this.#clock.now());
  }
}

export class WriteWithTtl implements OwnWrite {
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined;
  readonly #ttl: number;
  readonly #start: TtlStart;

  constructor(key: Uint8Array, value: Uint8Array | undefined, ttl: number, start: TtlStart) {
    this.key = key;
    this.value = value;
    this.#ttl = ttl;
    this.#start = start;
  }

  get expiresAt(): number {
    return Math.min(this.#start.time + this.#ttl, Number.MAX_SAFE_INTEGER);
  }
}
