/**
 * The memory that one request holds while its client sends or receives a body. It is counted, and held for a
 * limited time. Under a container's limit, the process's account of memory must have room for it too.
 */
import { processMemory } from '@htkv/engine/internal';

import { HttpFailure } from '../base/http-failure.ts';
import type { Exchange } from './exchange.ts';
import type { Quota } from './quota.ts';

/** Bodies up to this size are not counted: the request limit already bounds their total. */
export const SMALL_BYTES: number = 64 * 1024;

/** A client has this long to transfer any body, plus a millisecond for each `BYTES_PER_MS` of it. */
const GRACE_MS = 120_000;
const BYTES_PER_MS = 256;
/** A body of unknown length asks the account in steps of this size, because near the limit each question is a measurement. */
const STEP_BYTES = 1024 * 1024;

export class RequestMemory {
  readonly #memory: Quota;
  readonly #exchange: Exchange;
  #release: (() => void) | undefined;
  #deadline: NodeJS.Timeout | undefined;
  #since = 0;
  /** What the account has granted for this body. */
  #grantedBytes = 0;

  constructor(memory: Quota, exchange: Exchange) {
    this.#memory = memory;
    this.#exchange = exchange;
  }

  /** Replaces the held amount with `bytes`, and restarts the client's timeout. Throws `SERVER_BUSY`. */
  hold(bytes: number): void {
    this.#release?.();
    this.#release = undefined;
    this.#grantedBytes = 0;
    this.grow(bytes);
  }

  /**
   * Raises the held amount to `bytes` for the same body, without restarting its timeout. `decodedBytes`
   * estimates the extra memory for decoding; it is capped at the whole quota, so it never makes a body
   * impossible. Throws `SERVER_BUSY`.
   */
  grow(bytes: number, decodedBytes = 0): void {
    const isFirst = this.#deadline === undefined;
    const isNewBody = this.#release === undefined;
    this.#release?.();
    if (!isFirst) clearTimeout(this.#deadline);
    if (bytes <= SMALL_BYTES || this.#exchange.hasEnded) return;
    if (isNewBody) this.#since = Date.now();
    const amount = Math.max(bytes, Math.min(bytes + decodedBytes, this.#memory.most));
    if (amount > this.#grantedBytes) this.#requireRoom(amount);
    this.#release = this.#memory.takeFor(this.#exchange, amount);
    const leftMs = this.#since + GRACE_MS + bytes / BYTES_PER_MS - Date.now();
    this.#deadline = setTimeout(() => this.#exchange.response.destroy(), Math.max(1, leftMs));
    if (isFirst) this.#exchange.onEnd(() => this.hold(0));
  }

  /** A request that is alone is not refused, since waiting for others would not help it. */
  #requireRoom(amount: number): void {
    const granted = this.#grantedBytes;
    const bytes = granted === 0 ? amount : Math.max(amount - granted, STEP_BYTES);
    if (this.#memory.isHeldBesides(this.#exchange) && !processMemory.hasRoomFor('budget', bytes)) {
      const message = 'the server is too near its memory limit for another large request; try again';
      throw new HttpFailure(503, 'SERVER_BUSY', message, { 'retry-after': '1' });
    }
    processMemory.take(bytes);
    this.#grantedBytes += bytes;
  }
}
