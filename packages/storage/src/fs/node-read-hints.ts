/**
 * Stands in for `posix_fadvise(WILLNEED)`, which Node lacks: a read on the thread pool brings the bytes into the system's
 * cache, and nothing waits for it. A hint costs more than a cached read, so hints are only given while reads wait for a device.
 *
 * The file may be closed, and its descriptor reused, before the read runs. On Linux that is harmless: a read at an offset
 * takes nothing from a pipe or a socket. Other systems get no hints.
 */
import { read } from 'node:fs';

/** Reads up to this size are sampled. */
const RECORD_BYTES = 512;
const SAMPLE_EVERY = 7;
const SLOW_MS = 0.025;
const SLOW_SHARE_MIN = 1 / 8;
const WEIGHT = 1 / 64;
/** Only the event loop frees a request, and the caller may not return to it. */
const REQUESTS_MAX = 1024;
const DISCARDED = new Uint8Array(RECORD_BYTES);

export class ReadHints {
  /** Hints that have not ended. */
  requests = 0;
  readonly #now: () => number;
  #reads = 0;
  /** A moving average of the share of reads that have waited. */
  #slowShare = 0;
  readonly #onEnd = (): void => void (this.requests -= 1);

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Called before a read. Returns the time for {@link endSample}, or undefined if this read is not sampled. */
  beginSample(bytes: number): number | undefined {
    if (bytes > RECORD_BYTES) return undefined;
    this.#reads = (this.#reads + 1) % SAMPLE_EVERY;
    return this.#reads === 0 ? this.#now() : undefined;
  }

  endSample(beganAt: number): void {
    this.#slowShare += ((this.#now() - beganAt > SLOW_MS ? 1 : 0) - this.#slowShare) * WEIGHT;
  }

  /** Returns false if no hints are given now. */
  give(descriptor: number, offset: number): boolean {
    if (this.#slowShare < SLOW_SHARE_MIN || this.requests === REQUESTS_MAX || process.platform !== 'linux')
      return false;
    this.requests += 1;
    read(descriptor, DISCARDED, 0, RECORD_BYTES, offset, this.#onEnd);
    return true;
  }
}
