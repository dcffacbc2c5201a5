/**
 * Returns the memory of closed stores to the system. V8 frees shared memory when it collects garbage, but does not take its size
 * into account, and an idle program collects none. So a garbage collection is requested after stores have left much, or before
 * the next one is opened if they have left very much. It stops the program, so a busy one gets time to collect by itself.
 */
import type { EventLoopUtilization } from 'node:perf_hooks';
import { setTimeout } from 'node:timers';

import { addressSpaceLeft, memoryLimit } from './node-memory-limits.ts';

const MEBIBYTE = 1024 * 1024;
/** The most that remains when a store is opened, and its share of what the process may use. */
const LEFT_BYTES_MAX = 1024 * MEBIBYTE;
const LEFT_SHARE = 1 / 8;
/** The least that is worth a collection otherwise. Its cost grows with the heap, so it must also exceed that. */
const GAIN_BYTES_MIN = 32 * MEBIBYTE;
/** Stores that are closed together share a collection, and their commit threads have ended by then. */
const DELAY_MS = 250;
/** A program is busy if it has used this share of the event loop since it closed a store. It delays a collection so many times. */
const BUSY_SHARE = 1 / 10;
const DELAYS_MAX = 240;
/** What address space counts for beside memory, unless it is limited. */
const RESERVED_WEIGHT = 1 / 256;

export class LeftMemory {
  #bytes = 0;
  /** The memory of threads that are ending, and how much of that the last collection could not free. */
  #held = 0;
  #survived = 0;
  #collections = 0;
  /** The memory in use that the next collection returns. */
  #gain = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The use of the event loop until the last store was closed. */
  #loopAtClose: EventLoopUtilization | undefined;
  readonly #collect: () => void;
  readonly #registry = new FinalizationRegistry<{ bytes: number; gain: number; collections: number }>(
    ({ bytes, gain, collections }) => {
      // Memory from before the last requested collection is no longer counted.
      if (collections !== this.#collections) return;
      this.#bytes -= bytes;
      this.#gain -= gain;
    },
  );

  constructor(collect: () => void) {
    this.#collect = collect;
  }

  /** Counts `buffer`, which a closed store no longer needs. `gain` is the memory in use that is returned together with it. */
  add(buffer: ArrayBuffer | SharedArrayBuffer, gain = 0): void {
    // V8 takes the size of other buffers into account.
    if (!(buffer instanceof SharedArrayBuffer)) return;
    const { byteLength, maxByteLength } = buffer;
    const weight = maxByteLength > byteLength && addressSpaceLeft() === Infinity ? RESERVED_WEIGHT : 1;
    const bytes = byteLength + (maxByteLength - byteLength) * weight;
    this.#bytes += bytes;
    this.#gain += gain;
    this.#registry.register(buffer, { bytes, gain, collections: this.#collections });
    if (gain === 0 || this.#gain < GAIN_BYTES_MIN) return;
    this.#loopAtClose = loopUseSince(undefined);
    if (this.#timer === undefined) this.#collectLater(0);
  }

  /** Records that a thread keeps `bytes` of a closed store alive until it has `ended`. */
  async hold(bytes: number, ended: Promise<unknown>): Promise<void> {
    this.#held += bytes;
    await ended;
    this.#held -= bytes;
    this.#survived = Math.min(this.#survived, this.#held);
  }

  /**
   * Requests a garbage collection if more than `bytesMax` remains. Memory that survives it because the program
   * references it is not counted again.
   */
  collectIfOver(bytesMax: number = Math.min(LEFT_BYTES_MAX, memoryLimit() * LEFT_SHARE)): void {
    if (this.#bytes === 0 || this.#bytes + this.#survived <= bytesMax) return;
    this.collect();
  }

  collect(): void {
    this.#collect();
    this.#bytes = 0;
    this.#gain = Math.min(this.#gain, this.#held);
    this.#survived = this.#held;
    this.#collections += 1;
  }

  #collectLater(delays: number): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#gain < GAIN_BYTES_MIN) return;
      const isBusy = (loopUseSince(this.#loopAtClose)?.utilization ?? 0) > BUSY_SHARE;
      if (this.#held > 0 || (isBusy && delays < DELAYS_MAX)) this.#collectLater(delays + 1);
      else if (this.#gain >= process.memoryUsage().heapUsed) this.collect();
    }, DELAY_MS);
    this.#timer.unref();
  }
}

/** Undefined in some runtimes, and with fake timers. */
function loopUseSince(earlier: EventLoopUtilization | undefined): EventLoopUtilization | undefined {
  return performance.eventLoopUtilization?.(earlier);
}

let collectGarbage: ((options?: { type: 'minor' }) => void) | undefined;

/**
 * V8 provides its `gc` function to contexts that are created while the option is set, whatever the command
 * line says. Other runtimes do not, and collect when they see fit.
 */
function collectNow(): void {
  if (collectGarbage === undefined) {
    // Loaded here, since most programs never need them.
    const { setFlagsFromString } = process.getBuiltinModule('node:v8');
    const { runInNewContext } = process.getBuiltinModule('node:vm');
    setFlagsFromString('--expose-gc');
    collectGarbage = runInNewContext('globalThis.gc ?? (() => undefined)') as () => void;
    setFlagsFromString('--no-expose-gc');
  }
  collectGarbage();
  // V8 frees buffers on a background thread. The next collection waits for that, even a minor one.
  collectGarbage({ type: 'minor' });
}

/** The counter of this thread. */
export const leftMemory: LeftMemory = new LeftMemory(collectNow);
