/** The memory that one request holds while its client sends or takes a body. It is counted, and held for a limited time. */
import type { ServerResponse } from 'node:http';

import type { Quota } from './quota.ts';

/** Less is not counted: there are as many such bodies as there are requests. */
export const SMALL_BYTES: number = 64 * 1024;

/** A client has so long for any body, and a millisecond more for each `BYTES_PER_MS` of it. */
const GRACE_MS = 120_000;
const BYTES_PER_MS = 256;

export class HeldMemory {
  readonly #memory: Quota;
  readonly #response: ServerResponse;
  #release: (() => void) | undefined;
  #deadline: NodeJS.Timeout | undefined;
  #since = 0;

  constructor(memory: Quota, response: ServerResponse) {
    this.#memory = memory;
    this.#response = response;
    response.once('close', () => this.hold(0));
  }

  /** Holds `bytes` in the place of what it held, and the client's time begins anew. Throws `SERVER_BUSY`. */
  hold(bytes: number): void {
    this.#release?.();
    this.#release = undefined;
    this.grow(bytes);
  }

  /** As {@link hold}, for more of the same body: its time goes on. */
  grow(bytes: number): void {
    if (this.#release === undefined) this.#since = Date.now();
    this.#release?.();
    clearTimeout(this.#deadline);
    // For a client that has left, nothing would give it back.
    if (bytes <= SMALL_BYTES || this.#response.destroyed) return;
    this.#release = this.#memory.take(bytes);
    const leftMs = this.#since + GRACE_MS + bytes / BYTES_PER_MS - Date.now();
    this.#deadline = setTimeout(() => this.#response.destroy(), Math.max(1, leftMs));
  }
}
