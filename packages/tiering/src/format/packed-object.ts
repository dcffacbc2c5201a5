/** An object that is being filled with values, in memory. */
import { crc32 } from 'node:zlib';

import type { SpareMemory } from '../base/spare-memory.ts';
import {
  bytesInObject,
  HEADER_BYTES,
  readIndexEntry,
  TRAILER_BYTES,
  writeHeader,
  writeIndexEntry,
  writeTrailer,
  type IndexEntry,
} from './object-format.ts';
import type { Place } from './pointer.ts';

/** A value to be moved. */
export interface MovingValue {
  readonly key: Uint8Array;
  readonly version: number;
  readonly valueBytes: number;
  /** Copies the value if it fits, and returns its length: another one if it was replaced meanwhile, undefined if it is gone. */
  copyTo(target: Uint8Array, offset: number): number | undefined;
}

/** Values are at most this long in an object, so that their offsets fit 32 bits. */
const BYTES_MAX = 2 ** 32 - 1;
const INDEX_BYTES_FIRST = 65_536;
const GROUP_BYTES = 65_536;

export class PackedObject {
  readonly objectId: string;
  /** Number of values. */
  count = 0;
  readonly #spare: SpareMemory;
  #bytes: Uint8Array;
  #end = HEADER_BYTES;
  /**
   * The index that follows the values. It is written as they are added, so that finishing takes no time and
   * nothing else is kept about them.
   */
  #index = new DataView(new ArrayBuffer(INDEX_BYTES_FIRST));
  #indexBytes = 0;

  /** `objectId` is 16 hexadecimal digits; `bytesMax` the length of the object, unless its only value is longer. */
  constructor(objectId: string, bytesMax: number, spare: SpareMemory) {
    this.objectId = objectId;
    this.#spare = spare;
    this.#bytes = spare.take(Math.min(bytesMax, BYTES_MAX));
  }

  /** Gives the memory of the values back, once the object was uploaded. */
  release(): void {
    this.#spare.give(this.#bytes);
  }

  /** Adds a value, unless it has changed; false, with nothing done, if it does not fit. */
  add(value: MovingValue): boolean {
    const { key, version, valueBytes } = value;
    const needed = this.#end + this.#indexBytes + bytesInObject(key, valueBytes) + TRAILER_BYTES;
    if (needed > this.#bytes.length) {
      if (this.count > 0) return false;
      this.#bytes = this.#spare.take(needed);
    }
    const offset = this.#end;
    if (value.copyTo(this.#bytes, offset) !== valueBytes) return true;
    this.#end += valueBytes;
    const checksum = crc32(this.#bytes.subarray(offset, this.#end));
    const entry = { key, version, offset, valueBytes, checksum };
    this.#indexBytes = writeIndexEntry(this.#indexFor(key), this.#indexBytes, entry);
    this.count += 1;
    return true;
  }

  /** The whole object; borrowed. */
  finish(): Uint8Array {
    writeHeader(this.#bytes, this.objectId);
    this.#bytes.set(new Uint8Array(this.#index.buffer, 0, this.#indexBytes), this.#end);
    const end = writeTrailer(this.#bytes, this.#end, this.#end + this.#indexBytes, this.count);
    return this.#bytes.subarray(0, end);
  }

  /** The index entries of the values, up to `most` at a time, and fewer if their keys are long. */
  *groups(most: number): Generator<readonly IndexEntry[], void, undefined> {
    let group: IndexEntry[] = [];
    for (let at = 0, start = 0; at < this.#indexBytes;) {
      const entry = readIndexEntry(this.#index, at);
      at += bytesInObject(entry.key, 0);
      group.push(entry);
      if (group.length < most && at - start < GROUP_BYTES && at < this.#indexBytes) continue;
      yield group;
      [group, start] = [[], at];
    }
  }

  pointerOf({ offset, valueBytes, checksum }: IndexEntry): Place {
    return { objectId: this.objectId, offset, valueBytes, checksum };
  }

  /** The index, with capacity for another entry. */
  #indexFor(key: Uint8Array): DataView {
    const needed = this.#indexBytes + bytesInObject(key, 0);
    if (needed > this.#index.byteLength) {
      const longer = new Uint8Array(Math.max(needed, 2 * this.#index.byteLength));
      longer.set(new Uint8Array(this.#index.buffer));
      this.#index = new DataView(longer.buffer);
    }
    return this.#index;
  }
}
