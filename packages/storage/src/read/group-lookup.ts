/**
 * Finds the records of many keys together: first all hashes, then the cells of the index, then the records.
 * That way, the processor overlaps many cache misses instead of waiting for one after the other.
 *
 * It only finds records in memory. A key is left to a lookup by itself if its record is on disk, if its cell
 * has moved to another table, if another key has the same hash, or if it is very long. Without the writer lock,
 * the caller validates afterwards that no page was evicted and nothing became visible meanwhile.
 */
import { RECORD_HEADER_BYTES, RecordFlag, recordLayout } from '../format/record.ts';
import type { KeyIndex } from '../index/key-index.ts';
import { NO_CANDIDATE } from '../index/hash/table-cells.ts';
import type { PageRing } from '../segment/page-ring.ts';

const KEY_BYTES = recordLayout.fields.keyBytes.offset / 4;
const PREVIOUS = recordLayout.fields.previous.offset / 4;
const SEQUENCE = recordLayout.fields.sequence.offset / 4;
const HEADER = RECORD_HEADER_BYTES / 4;
const EXPIRES_BIT = RecordFlag.expires << 24;

/** Number of keys that are looked up together. */
export const GROUP = 64;
/** Room for the words of all keys of a group. */
const KEY_WORDS = GROUP * 256;
/** Words of a cache line, and how many lines of each record are prefetched. */
const LINE_WORDS = 64 / 4;
const LINES = 5;
/** Instead of a record's position: the key is looked up by itself, or has no record. */
export const BY_ITSELF = -1;
export const NOWHERE = -2;

const NO_BYTES: Uint8Array = new Uint8Array();
/** Longest key for which a buffer is kept. */
const BUFFER_BYTES_MAX = 512;

export class GroupLookup {
  /** For each key of the group, the word of the ring at which its record begins, or one of the constants above. */
  readonly places: Int32Array = new Int32Array(GROUP);
  readonly hashes: Int32Array = new Int32Array(GROUP);
  readonly addresses: Float64Array = new Float64Array(GROUP);
  /** The words of the keys, one key after the other, and where each begins. */
  readonly #keys = new Int32Array(KEY_WORDS);
  readonly #starts = new Int32Array(GROUP + 1);
  readonly #ring: PageRing;
  readonly #index: KeyIndex;
  /** For keys with their prefix, by length. */
  readonly #buffers: Uint8Array[] = [];
  /** Sink for prefetch reads, so that the JIT does not remove them. */
  readonly #prefetched = new Int32Array(1);

  constructor(ring: PageRing, index: KeyIndex) {
    this.#ring = ring;
    this.#index = index;
  }

  /** Finds the newest records of up to {@link GROUP} keys from `first` on, which lack `prefix`. */
  find(
    keys: readonly Uint8Array[],
    first: number,
    count: number,
    system?: true,
    prefix: Uint8Array = NO_BYTES,
  ): void {
    const { table, lookup } = this.#index;
    const { places, hashes, addresses } = this;
    const starts = this.#starts;
    let at = 0;
    for (let index = 0; index < count; index += 1) {
      const key = prefix.length === 0 ? keys[first + index]! : this.#whole(prefix, keys[first + index]!);
      const end = at + ((key.length + 3) >>> 2);
      const hasRoom = end <= KEY_WORDS;
      starts[index] = at;
      places[index] = hasRoom ? NOWHERE : BY_ITSELF;
      hashes[index] = hasRoom ? lookup.hashOf(key, this.#keys, at, system) : 1;
      if (hasRoom) at = end;
    }
    starts[count] = at;
    table.candidates(hashes, addresses, count);
    for (let index = 0; index < count; index += 1) {
      const address = addresses[index]!;
      if (address === 0 || places[index] === BY_ITSELF) continue;
      places[index] = address === NO_CANDIDATE ? BY_ITSELF : this.#placeOf(address);
    }
    this.#prefetch(count);
    for (let index = 0; index < count; index += 1) {
      const place = places[index]!;
      if (place >= 0 && !this.#isKeyAt(place, index, prefix.length + keys[first + index]!.length))
        places[index] = BY_ITSELF;
    }
  }

  /** Moves from the records that were found back to the newest ones up to place `upTo` of the commit order. */
  goBack(count: number, upTo: number): void {
    const { places } = this;
    const { words } = this.#ring;
    for (let isMoving = true; isMoving;) {
      isMoving = false;
      for (let index = 0; index < count; index += 1) {
        const place = places[index]!;
        if (place < 0) continue;
        const sequence = words[place + SEQUENCE + 1]! * 2 ** 32 + (words[place + SEQUENCE]! >>> 0);
        if (sequence <= upTo) continue;
        const previous = words[place + PREVIOUS]! >>> 0;
        places[index] = previous === 0 ? NOWHERE : this.#placeOf(previous);
        isMoving = true;
      }
      if (isMoving) this.#prefetch(count);
    }
  }

  /** Valid until the next call. */
  #whole(prefix: Uint8Array, rest: Uint8Array): Uint8Array {
    const length = prefix.length + rest.length;
    const whole =
      length > BUFFER_BYTES_MAX ? new Uint8Array(length) : (this.#buffers[length] ??= new Uint8Array(length));
    for (let index = 0; index < prefix.length; index += 1) whole[index] = prefix[index]!;
    for (let index = 0; index < rest.length; index += 1) whole[prefix.length + index] = rest[index]!;
    return whole;
  }

  #placeOf(address: number): number {
    const word = this.#ring.findWord(address);
    return word < 0 ? BY_ITSELF : word;
  }

  #prefetch(count: number): void {
    const { places } = this;
    const { words } = this.#ring;
    const last = words.length - 1;
    let prefetched = 0;
    for (let index = 0; index < count; index += 1) {
      const place = places[index]!;
      if (place < 0) continue;
      for (let line = 0; line < LINES; line += 1)
        prefetched ^= words[Math.min(place + line * LINE_WORDS, last)]!;
    }
    this.#prefetched[0] = prefetched;
  }

  #isKeyAt(place: number, index: number, length: number): boolean {
    const { words } = this.#ring;
    if ((words[place + KEY_BYTES]! & 0xffff) !== length) return false;
    const from = this.#starts[index]!;
    const end = this.#starts[index + 1]!;
    const shift = place + HEADER + ((words[place]! & EXPIRES_BIT) === 0 ? 0 : 2) - from;
    for (let word = from; word < end; word += 1) if (words[shift + word] !== this.#keys[word]) return false;
    return true;
  }
}
