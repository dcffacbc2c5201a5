/**
 * Returns the memory of closed stores to the system. V8 frees shared memory when it collects garbage, but does not take its size
 * into account, and an idle program collects none. So V8 is prompted to collect in the background after stores have left much. A
 * collection that stops the program is requested if that has no effect, or before a store is opened if they have left very much.
 */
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
/** The collection in the background gets so many delays. */
const DELAYS_MAX = 20;
/** V8 begins a collection when buffers have grown by 64 MiB since the last. */
const PROMPT_BYTES = 65 * MEBIBYTE;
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
  /** Since V8 was prompted. */
  #delays = 0;
  readonly #collect: () => void;
  readonly #prompt: () => void;
  readonly #registry = new FinalizationRegistry<{ bytes: number; gain: number; collections: number }>(
    ({ bytes, gain, collections }) => {
      // Memory from before the last requested collection is no longer counted.
      if (collections !== this.#collections) return;
      this.#bytes -= bytes;
      this.#gain -= gain;
    },
  );

  constructor(collect: () => void, prompt: () => void = promptCollection) {
    this.#collect = collect;
    this.#prompt = prompt;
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
    this.#delays = 0;
    if (this.#timer === undefined) this.#collectLater();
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
  collectIfOver(bytesMax?: number): void {
    if (this.#bytes === 0) return;
    const allowed = bytesMax ?? Math.min(LEFT_BYTES_MAX, memoryLimit() * LEFT_SHARE);
    if (this.#bytes + this.#survived > allowed) this.collect();
  }

  collect(): void {
    this.#collect();
    this.#bytes = 0;
    this.#gain = Math.min(this.#gain, this.#held);
    this.#survived = this.#held;
    this.#collections += 1;
  }

  #collectLater(): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#gain < GAIN_BYTES_MIN) return;
      if (this.#held === 0) {
        if (this.#gain < process.memoryUsage().heapUsed) return;
        if (this.#delays === DELAYS_MAX) return this.collect();
        if (this.#delays === 0) this.#prompt();
        this.#delays += 1;
      }
      this.#collectLater();
    }, DELAY_MS);
    this.#timer.unref();
  }
}

/** The buffer is never touched, so it takes no memory. It is returned so that a bundler keeps its allocation. */
function promptCollection(): ArrayBuffer | undefined {
  try {
    return new ArrayBuffer(PROMPT_BYTES);
  } catch {
    // Address space is short, and V8 has collected garbage before it gave up.
    return undefined;
  }
}

type Collect = (options?: { type: 'minor' | 'major'; flavor?: 'last-resort' }) => void;

let gc: Collect | undefined;

/** Collects garbage, shrinks the heap, and returns its free pages to the system. */
export function returnGarbage(): void {
  collectNow({ type: 'major', flavor: 'last-resort' });
}

/**
 * V8 provides its `gc` function to contexts that are created while the option is set, whatever the command
 * line says. Other runtimes do not, and collect when they see fit.
 */
function collectNow(...options: Parameters<Collect>): void {
  if (gc === undefined) {
    // Loaded here, since most programs never need them.
    const { setFlagsFromString } = process.getBuiltinModule('node:v8');
    const { runInNewContext } = process.getBuiltinModule('node:vm');
    setFlagsFromString('--expose-gc');
    gc = runInNewContext('globalThis.gc ?? (() => undefined)') as Collect;
    setFlagsFromString('--no-expose-gc');
  }
  gc(...options);
  // V8 frees buffers on a background thread. The next collection waits for that, even a minor one.
  gc({ type: 'minor' });
}

/** The counter of this thread. */
export const leftMemory: LeftMemory = new LeftMemory(collectNow);
