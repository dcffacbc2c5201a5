/**
 * Which keys were read lately, roughly, so that a tier can tell which values are in use: each read leaves a stamp in a byte that
 * the hash of its key names. All threads of an engine share the bytes, and write them without a lock: a lost stamp, or one of
 * another key with the same byte, only moves a value too soon or too late.
 */

/** Fewest and most bytes for hashes: few stay in the processor's cache, which is what noting a read costs. */
const MARKS_LOG2_MIN = 18;
const MARKS_LOG2_MAX = 24;

export class ReadMarks {
  readonly memory: SharedArrayBuffer;
  /** A byte for each hash, their number a power of two, and the stamp behind them. */
  readonly #bytes: Uint8Array;
  readonly #mask: number;

  /** `memory` is that of another thread. */
  constructor(memory: SharedArrayBuffer) {
    this.memory = memory;
    this.#bytes = new Uint8Array(memory);
    this.#mask = memory.byteLength - 2;
  }

  /** For a store with about so many keys. */
  static forKeys(keys: number): ReadMarks {
    const log2 = Math.min(MARKS_LOG2_MAX, Math.max(MARKS_LOG2_MIN, Math.ceil(Math.log2(keys / 4 + 1))));
    return new ReadMarks(new SharedArrayBuffer(2 ** log2 + 1));
  }

  /** What reads leave now; 0 for nothing. */
  get stamp(): number {
    return this.#bytes[this.#mask + 1]!;
  }

  set stamp(stamp: number) {
    this.#bytes[this.#mask + 1] = stamp;
  }

  note(hash: number): void {
    const stamp = this.#bytes[this.#mask + 1]!;
    if (stamp !== 0) this.#bytes[hash & this.#mask] = stamp;
  }

  /** The stamp of the last read of a key with this hash; 0 for none. */
  of(hash: number): number {
    return this.#bytes[hash & this.#mask]!;
  }

  /** Forgets the reads that left `stamp`, or all without one. */
  forget(stamp?: number): void {
    const bytes = this.#bytes.subarray(0, this.#mask + 1);
    if (stamp === undefined) bytes.fill(0);
    else for (let at = bytes.indexOf(stamp); at >= 0; at = bytes.indexOf(stamp, at + 1)) bytes[at] = 0;
  }
}
