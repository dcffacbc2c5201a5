/** The memory that one request holds while its client sends or takes a body. It is counted, and held for a limited time. */
import type { Exchange } from './exchange.ts';
import type { Quota } from './quota.ts';

/** Less is not counted: there are as many such bodies as there are requests. */
export const SMALL_BYTES: number = 64 * 1024;

/** A client has so long for any body, and a millisecond more for each `BYTES_PER_MS` of it. */
const GRACE_MS = 120_000;
const BYTES_PER_MS = 256;

export class HeldMemory {
  readonly #memory: Quota;
  readonly #exchange: Exchange;
  #release: (() => void) | undefined;
  #deadline: NodeJS.Timeout | undefined;
  #since = 0;

  constructor(memory: Quota, exchange: Exchange) {
    this.#memory = memory;
    this.#exchange = exchange;
  }

  /** Holds `bytes` instead of what it held, and the client's time begins again. Throws `SERVER_BUSY`. */
  hold(bytes: number): void {
    this.#release?.();
    this.#release = undefined;
    this.grow(bytes);
  }

  /**
   * As {@link hold}, for more of the same body: its time continues. `decodedBytes` is what decoding them allocates besides. That is
   * an estimate, so it takes at most all memory, and never makes a body impossible.
   */
  grow(bytes: number, decodedBytes = 0): void {
    const isFirst = this.#deadline === undefined;
    const isNewBody = this.#release === undefined;
    this.#release?.();
    if (!isFirst) clearTimeout(this.#deadline);
    if (bytes <= SMALL_BYTES || this.#exchange.hasEnded) return;
    if (isNewBody) this.#since = Date.now();
    this.#release = this.#memory.takeFor(
      this.#exchange,
      Math.max(bytes, Math.min(bytes + decodedBytes, this.#memory.most)),
    );
    const leftMs = this.#since + GRACE_MS + bytes / BYTES_PER_MS - Date.now();
    this.#deadline = setTimeout(() => this.#exchange.response.destroy(), Math.max(1, leftMs));
    if (isFirst) this.#exchange.onEnd(() => this.hold(0));
  }
}
