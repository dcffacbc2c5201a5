/**
 * Reads the CBOR of usual values, with the same results as the general decoder. It refuses nothing itself: all other
 * bytes, including damaged ones, are left to that decoder.
 */
import { Buffer, isAscii } from 'node:buffer';

import { Follows, Major, Simple, Tags } from './cbor-heads.ts';
import { DEPTH_MAX } from './storable.ts';

export const UNUSUAL: unique symbol = Symbol('unusual');

/** Copying a source of up to this size is faster than making views of it. */
const COPIED_BYTES_MAX = 4096;
/** Up to this size, a loop is faster than a call into Node. */
const SHORT_TEXT_MAX = 32;
/** From this size, testing for ASCII and copying is faster than decoding. */
const LONG_TEXT_MIN = 1024;
/** Longer arrays are faster to allocate in advance than to grow. */
const SHORT_ARRAY_MAX = 16;
/** Limited, because nested heads could each claim the whole source. */
const PREALLOCATED_MAX = 1024;
const NAME_SLOTS = 1024;

/** An array of each length, for the arguments of `String.fromCharCode`. */
const codeArrays: readonly number[][] = Array.from({ length: SHORT_TEXT_MAX + 1 }, (_, length) =>
  Array.from({ length }, () => 0),
);
/** Recent ASCII property names. Making a string and interning it takes longer than the rest of a property. */
const names: string[] = Array.from({ length: NAME_SLOTS }, () => '');

const copied = new Uint8Array(COPIED_BYTES_MAX);
let copiedReader: UsualReader | undefined;

/** The value that begins at `start` and ends with `bytes`, or {@link UNUSUAL}. It shares no memory with them. */
export function readUsual(bytes: Uint8Array, start: number): unknown {
  if (bytes.length > COPIED_BYTES_MAX) return new UsualReader(bytes).read(start, bytes.length);
  copied.set(bytes);
  copiedReader ??= new UsualReader(copied);
  return copiedReader.read(start, bytes.length);
}

class UsualReader {
  /** Not a `Buffer`, whose `slice` does not copy. */
  readonly #bytes: Uint8Array;
  readonly #buffer: Buffer;
  readonly #view: DataView;
  #offset = 0;
  #end = 0;

  constructor({ buffer, byteOffset, length }: Uint8Array) {
    this.#bytes = new Uint8Array(buffer, byteOffset, length);
    this.#buffer = Buffer.from(buffer, byteOffset, length);
    this.#view = new DataView(buffer, byteOffset, length);
  }

  read(start: number, end: number): unknown {
    this.#offset = start;
    this.#end = end;
    const value = this.#item(0);
    return this.#offset === end ? value : UNUSUAL;
  }

  /** Moves past the end, which stops every loop and discards the result. An exception would take microseconds. */
  #giveUp(): undefined {
    this.#offset = this.#end + 1;
    return undefined;
  }

  /** Moves past `bytes` bytes, and returns whether the source has them. */
  #skip(bytes: number): boolean {
    this.#offset += bytes;
    return this.#offset <= this.#end;
  }

  #item(depth: number): unknown {
    if (this.#offset >= this.#end || depth > DEPTH_MAX) return this.#giveUp();
    const first = this.#bytes[this.#offset++]!;
    if (first >= Simple.false) return this.#simple(first);
    if ((first & 0x1f) === Follows.eightBytes) return this.#bigint(first);
    const argument = this.#argument(first);
    if (argument === undefined) return this.#giveUp();
    const major = first & 0xe0;
    if (major === Major.unsigned) return argument;
    if (major === Major.negative) return -1 - argument;
    if (major === Major.tag) return this.#tagged(argument, depth + 1);
    // Each member takes at least a byte.
    if (argument > this.#end - this.#offset) return this.#giveUp();
    if (major === Major.text) return this.#text(argument);
    if (major === Major.map) return this.#object(argument, depth + 1);
    if (major === Major.array) return this.#array(argument, depth + 1);
    if (major === Major.bytes) return this.#bytes.slice(this.#offset, (this.#offset += argument));
    return this.#giveUp();
  }

  #argument(first: number): number | undefined {
    const short = first & 0x1f;
    if (short < Follows.oneByte) return short;
    const offset = this.#offset;
    if (short === Follows.oneByte && this.#skip(1)) return this.#bytes[offset];
    if (short === Follows.twoBytes && this.#skip(2)) return this.#view.getUint16(offset);
    if (short === Follows.fourBytes && this.#skip(4)) return this.#view.getUint32(offset);
    return undefined;
  }

  #simple(first: number): unknown {
    if (first === Simple.float64 && this.#skip(8)) return this.#view.getFloat64(this.#offset - 8);
    if (first === Simple.true) return true;
    if (first === Simple.false) return false;
    if (first === Simple.null) return null;
    return first === Simple.undefined ? undefined : this.#giveUp();
  }

  #bigint(first: number): bigint | undefined {
    if (first >= Major.bytes || !this.#skip(8)) return this.#giveUp();
    const argument = this.#view.getBigUint64(this.#offset - 8);
    return first < Major.negative ? argument : -1n - argument;
  }

  #tagged(tag: number, depth: number): unknown {
    if (tag === Tags.map) return this.#map(depth);
    if (tag !== Tags.date && tag !== Tags.set) return this.#giveUp();
    const content = this.#item(depth);
    if (tag === Tags.set) return Array.isArray(content) ? new Set(content) : this.#giveUp();
    return typeof content === 'number' ? new Date(Math.round(content * 1_000)) : this.#giveUp();
  }

  #array(count: number, depth: number): unknown[] {
    const array: unknown[] = [];
    if (count > SHORT_ARRAY_MAX) array.length = Math.min(count, PREALLOCATED_MAX);
    for (let index = 0; index < count && this.#offset <= this.#end; index += 1)
      array[index] = this.#item(depth);
    return array;
  }

  #map(depth: number): Map<unknown, unknown> | undefined {
    if (!this.#skip(1)) return undefined;
    const first = this.#bytes[this.#offset - 1]!;
    let count = (first & 0xe0) === Major.map ? this.#argument(first) : undefined;
    if (count === undefined) return this.#giveUp();
    const map = new Map<unknown, unknown>();
    for (; count > 0 && this.#offset <= this.#end; count -= 1) map.set(this.#item(depth), this.#item(depth));
    return map;
  }

  #object(count: number, depth: number): object | undefined {
    const object: Record<string, unknown> = {};
    for (; count > 0; count -= 1) {
      const name = this.#name(depth);
      if (name === undefined) return undefined;
      object[name] = this.#item(depth);
    }
    return object;
  }

  #name(depth: number): string | undefined {
    if (this.#offset >= this.#end) return this.#giveUp();
    const bytes = this.#bytes;
    const start = this.#offset + 1;
    const length = bytes[start - 1]! - Major.text;
    if (length <= 0 || length >= Follows.oneByte || start + length > this.#end) return this.#newName(depth);
    const hash = 961 * bytes[start]! + 31 * bytes[start + (length >> 1)]! + bytes[start + length - 1]!;
    const slot = (7 * hash + length) & (NAME_SLOTS - 1);
    const known = names[slot]!;
    if (known.length === length && isAsciiAt(known, bytes, start)) {
      this.#offset = start + length;
      return known;
    }
    const name = this.#newName(depth);
    if (name?.length === length) names[slot] = name;
    return name;
  }

  #newName(depth: number): string | undefined {
    const name = this.#item(depth);
    return typeof name === 'string' && name !== '__proto__' ? name : this.#giveUp();
  }

  #text(length: number): string | undefined {
    const start = this.#offset;
    this.#offset += length;
    const short = length <= SHORT_TEXT_MAX ? readShortText(this.#bytes, start, start + length) : undefined;
    if (short !== undefined) return short;
    if (length >= LONG_TEXT_MIN && isAscii(this.#bytes.subarray(start, start + length)))
      return this.#buffer.toString('latin1', start, start + length);
    const text = this.#buffer.toString(undefined, start, start + length);
    // What the general decoder makes of invalid UTF-8 and a byte order mark depends on the length.
    return text.includes('\ufffd') || text.charCodeAt(0) === 0xfeff ? this.#giveUp() : text;
  }
}

function isAsciiAt(text: string, bytes: Uint8Array, start: number): boolean {
  for (let index = 0; index < text.length; index += 1)
    if (text.charCodeAt(index) !== bytes[start + index]) return false;
  return true;
}

/** Decodes valid UTF-8 below U+D800, which leaves out surrogates, the byte order mark and the replacement character. */
function readShortText(bytes: Uint8Array, start: number, end: number): string | undefined {
  const codes = codeArrays[end - start]!;
  let length = 0;
  for (let offset = start; offset < end; length += 1) {
    let code = bytes[offset++]!;
    if (code >= 0x80) {
      const isPair = code < 0xe0;
      const last = offset + (isPair ? 1 : 2);
      if (code < 0xc0 || code >= 0xf0 || last > end) return undefined;
      for (code &= 0x1f; offset < last; offset += 1) {
        if ((bytes[offset]! & 0xc0) !== 0x80) return undefined;
        code = (code << 6) | (bytes[offset]! & 0x3f);
      }
      if (code < (isPair ? 0x80 : 0x800) || code >= 0xd800) return undefined;
    }
    codes[length] = code;
  }
  const exact = codeArrays[length]!;
  if (exact !== codes) for (let index = 0; index < length; index += 1) exact[index] = codes[index]!;
  return String.fromCharCode(...exact);
}
