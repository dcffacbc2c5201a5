/**
 * Which keys were read recently, roughly, so that a tier knows which values are in use. A read leaves a stamp in two bytes
 * that the hash of its key selects, as in a Bloom filter; both are in one cache line. All threads of an engine share the bytes,
 * and write them without a lock: a lost stamp, or those of other keys in the same bytes, only move a value too early or too late.
 */
import { VALUE_BYTES_MAX } from '@htkv/state';

/** With a tenth of all keys read, one unread key in 250 seems read. */
const BYTES_PER_KEY = 3;
const BYTES_MIN = 2 ** 18;
const BYTES_MAX_LOG2 = 26;
const STAMPS = 255;
/** The words of the header, which fills a cache line. */
const Word = { stamp: 0, bytes: 1, returns: 2, valueBytesMin: 3 } as const;
const HEADER_BYTES = 64;

export class ReadMarks {
  readonly memory: SharedArrayBuffer;
  readonly #header: Int32Array;
  /**
   * The stamps; their number is a power of two. This view is stale after another thread has grown the memory.
   */
  #bytes: Uint8Array;

  /** Attaches to the `memory` of marks, which may come from another thread. */
  constructor(memory: SharedArrayBuffer) {
    this.memory = memory;
    this.#header = new Int32Array(memory, 0, HEADER_BYTES / 4);
    this.#bytes = new Uint8Array(memory, HEADER_BYTES, 0);
  }

  /** Creates marks sized for approximately `keys` keys. */
  static forKeys(keys: number): ReadMarks {
    const bytes = bytesFor(keys);
    const maxByteLength = HEADER_BYTES + 2 ** BYTES_MAX_LOG2;
    const marks = new ReadMarks(new SharedArrayBuffer(HEADER_BYTES + bytes, { maxByteLength }));
    marks.#header[Word.bytes] = bytes;
    return marks;
  }

  /** The stamp that reads currently record. It cycles from 1 to 255; 0 disables recording. */
  get stamp(): number {
    return this.#header[Word.stamp]!;
  }

  set stamp(stamp: number) {
    this.#header[Word.stamp] = stamp;
  }

  /**
   * The minimum value size for which reads are recorded. Shorter values cannot be offloaded, and would only
   * cause false positives.
   */
  get valueBytesMin(): number {
    return this.#header[Word.valueBytesMin]!;
  }

  set valueBytesMin(bytes: number) {
    this.#header[Word.valueBytesMin] = Math.min(bytes, VALUE_BYTES_MAX);
  }

  /** The number of {@link countReturn} calls across all threads. */
  get returns(): number {
    return Atomics.load(this.#header, Word.returns);
  }

  /**
   * Records that an offloaded value is local again. Such moves do not advance the sequence number, so they
   * are counted separately.
   */
  countReturn(): void {
    Atomics.add(this.#header, Word.returns, 1);
  }

  note(hash: number, valueBytes: number = VALUE_BYTES_MAX): void {
    const stamp = this.#header[Word.stamp]!;
    if (stamp === 0 || valueBytes < this.#header[Word.valueBytesMin]!) return;
    const bytes = this.#current();
    const index = hash & (bytes.length - 1);
    bytes[index] = stamp;
    bytes[secondIndex(index, hash)] = stamp;
  }

  /** The stamp of the last read of a key with this hash; 0 for none. */
  of(hash: number): number {
    const bytes = this.#current();
    const index = hash & (bytes.length - 1);
    const first = bytes[index]!;
    const second = bytes[secondIndex(index, hash)]!;
    if (first === 0 || second === 0) return 0;
    // Other keys can only have made a stamp younger.
    const { stamp } = this;
    return (stamp - first + STAMPS) % STAMPS > (stamp - second + STAMPS) % STAMPS ? first : second;
  }

  /** Clears the marks equal to `stamp`, or all marks if it is omitted. */
  forget(stamp?: number): void {
    const bytes = this.#current();
    if (stamp === undefined) bytes.fill(0);
    else for (let at = bytes.indexOf(stamp); at >= 0; at = bytes.indexOf(stamp, at + 1)) bytes[at] = 0;
  }

  /** Grows the marks for `keys` keys, preserving the stamps. Only one thread may call it. */
  growFor(keys: number): void {
    for (let old = this.#current(); old.length < bytesFor(keys); old = this.#current()) {
      this.memory.grow(HEADER_BYTES + 2 * old.length);
      new Uint8Array(this.memory, HEADER_BYTES + old.length, old.length).set(old);
      Atomics.store(this.#header, Word.bytes, 2 * old.length);
    }
  }

  #current(): Uint8Array {
    const length = this.#header[Word.bytes]!;
    if (length !== this.#bytes.length) this.#bytes = new Uint8Array(this.memory, HEADER_BYTES, length);
    return this.#bytes;
  }
}

function bytesFor(keys: number): number {
  const log2 = Math.min(BYTES_MAX_LOG2, Math.ceil(Math.log2(keys * BYTES_PER_KEY + 1)));
  return Math.max(BYTES_MIN, 2 ** log2);
}

/** The second byte of a key, chosen by the bits of the hash that no first index uses. */
function secondIndex(index: number, hash: number): number {
  return index ^ ((hash >>> BYTES_MAX_LOG2) | 1);
}
