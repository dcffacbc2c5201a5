/**
 * Finds the values in a stream of JSON without parsing them: lines, values over several lines, and the elements of an
 * array that is too large for memory. Comments and code fences between values are ignored, as people leave them there.
 */
import { Buffer, isAscii } from 'node:buffer';

import { VALUE_BYTES_MAX } from '@htkv/store';

import { malformedInput } from '../base/entry-fault.ts';
import { tooLarge, type HeapLimits } from '../base/heap-limits.ts';

/** Called with the bytes of a value, borrowed for the call, and the number of the line on which it begins. */
export type OnValue = (bytes: Buffer, line: number, isInArray: boolean) => void;

const [LINE_FEED, RETURN, QUOTE, BACKSLASH, COMMA] = [0x0a, 0x0d, 0x22, 0x5c, 0x2c];
const [ARRAY_START, ARRAY_END, OBJECT_START, OBJECT_END] = [0x5b, 0x5d, 0x7b, 0x7d];
const [HASH, SLASH, FENCE] = [0x23, 0x2f, 0x60];
/** The bytes of a byte-order mark, which also occurs between values where files were concatenated. */
const BYTE_ORDER_MARK: ReadonlySet<number> = new Set([0xef, 0xbb, 0xbf]);

/** The states of the scanner. This one is between values. */
const BETWEEN = 0;
const COMMENT = 1;
/** Inside an object or array. */
const NESTED = 2;
/** Inside any other text, up to the end of its line; it is probably not an entry. */
const WORD = 3;

/** The maximum length of a JSON value: the longest stored value in hex, with its key. */
const BYTES_MAX = 2 * VALUE_BYTES_MAX + 1024 * 1024;
/** Serialising a value recurses. */
const DEPTH_MAX = 1000;

export class JsonValues {
  readonly #onValue: OnValue;
  readonly #onComment: () => void;
  #state = BETWEEN;
  readonly #limits: HeapLimits;
  #depth = 0;
  /** Approximately how many values the current one contains. */
  #values = 0;
  #strings = 0;
  #isInString = false;
  #isEscaped = false;
  /** Whether the values are elements of an array. */
  #isInArray = false;
  #line = 1;
  #startLine = 1;
  #lastByte = 0;
  /** The beginning of a value in earlier chunks. */
  #pieces: Uint8Array[] = [];
  #bytes = 0;

  constructor(onValue: OnValue, onComment: () => void, limits: HeapLimits) {
    this.#limits = limits;
    this.#onValue = onValue;
    this.#onComment = onComment;
  }

  /** Throws `MalformedFile`, and what `onValue` throws. */
  push(chunk: Uint8Array): void {
    let start = 0;
    for (let index = 0; index < chunk.length; index += 1) {
      const byte = chunk[index]!;
      if (this.#state === NESTED) {
        if (this.#isNestedAfter(byte)) continue;
        this.#emit(chunk.subarray(start, index + 1));
      } else if (this.#state === WORD) {
        if (
          byte !== LINE_FEED &&
          byte !== RETURN &&
          !(this.#isInArray && (byte === COMMA || byte === ARRAY_END))
        )
          continue;
        this.#emit(chunk.subarray(start, index));
        if (byte === ARRAY_END) this.#isInArray = false;
        this.#countLine(byte);
      } else if (this.#state === COMMENT) {
        if (byte === LINE_FEED || byte === RETURN) this.#state = BETWEEN;
        this.#countLine(byte);
      } else if (this.#begins(byte)) start = index;
      else this.#countLine(byte);
    }
    if (this.#state !== NESTED && this.#state !== WORD) return;
    // The caller may use the chunk again.
    this.#pieces.push(new Uint8Array(chunk.subarray(start)));
    this.#bytes += chunk.length - start;
    if (this.#bytes > BYTES_MAX)
      throw malformedInput(
        `line ${this.#startLine}`,
        'the JSON entry is too long; check for a missing closing quote or bracket',
      );
    this.#requireRoom(this.#bytes);
  }

  /** Throws `MalformedFile`, also for a value or an array that does not end, and what `onValue` throws. */
  end(): void {
    if (this.#state === NESTED) throw this.#refusal();
    if (this.#state === WORD) this.#emit(new Uint8Array(0));
    if (this.#isInArray)
      throw malformedInput(`line ${this.#line}`, 'the JSON array is not closed; the file may be truncated');
  }

  /** Whether the value continues after `byte`. */
  #isNestedAfter(byte: number): boolean {
    if (this.#isInString) {
      if (this.#isEscaped) this.#isEscaped = false;
      else if (byte === BACKSLASH) this.#isEscaped = true;
      else if (byte === QUOTE) this.#isInString = false;
      else if (byte === LINE_FEED) throw this.#refusal();
      return true;
    }
    if (byte === COMMA || byte === OBJECT_START || byte === ARRAY_START) this.#values += 1;
    if (byte === QUOTE) {
      this.#isInString = true;
      // Valid JSON has at most a name and a string for each value.
      this.#strings += 1;
      if (this.#strings > 2 * this.#values) this.#values += 1;
    } else if (byte === OBJECT_START || byte === ARRAY_START) this.#depth += 1;
    else if (byte === OBJECT_END || byte === ARRAY_END) this.#depth -= 1;
    else this.#countLine(byte);
    if (this.#depth > DEPTH_MAX) {
      throw malformedInput(
        `line ${this.#startLine}`,
        `the entry is nested more than ${DEPTH_MAX} levels deep; encode its value as a string`,
      );
    }
    return this.#depth > 0;
  }

  /** Whether a value begins with `byte`, which comes between values. */
  #begins(byte: number): boolean {
    if (byte === 0)
      throw malformedInput(
        `line ${this.#line}`,
        'the file has zero bytes, as after a power failure while it was written; export it again',
      );
    if (byte <= 0x20 || byte === COMMA || (byte >= 0x80 && BYTE_ORDER_MARK.has(byte))) return false;
    if (byte === HASH || byte === SLASH || byte === FENCE) {
      this.#state = COMMENT;
      this.#onComment();
      return false;
    }
    if (byte === ARRAY_START && !this.#isInArray) {
      this.#isInArray = true;
      return false;
    }
    if (byte === ARRAY_END && this.#isInArray) {
      this.#isInArray = false;
      return false;
    }
    this.#startLine = this.#line;
    this.#state = byte === OBJECT_START || byte === ARRAY_START ? NESTED : WORD;
    this.#depth = 1;
    this.#values = 0;
    this.#strings = 0;
    return true;
  }

  /** Counts line ends: LF, CRLF, or CR alone. */
  #countLine(byte: number): void {
    if (byte === RETURN || (byte === LINE_FEED && this.#lastByte !== RETURN)) this.#line += 1;
    this.#lastByte = byte;
  }

  #emit(last: Uint8Array): void {
    this.#state = BETWEEN;
    const bytes =
      this.#pieces.length === 0
        ? Buffer.from(last.buffer, last.byteOffset, last.byteLength)
        : Buffer.concat([...this.#pieces, last]);
    // A character beyond ASCII can double the size of a string.
    if (!this.#limits.fits(2 * bytes.length, this.#values))
      this.#requireRoom(bytes.length * (isAscii(bytes) ? 1 : 2));
    this.#pieces = [];
    this.#bytes = 0;
    this.#onValue(bytes, this.#startLine, this.#isInArray);
  }

  #requireRoom(textBytes: number): void {
    if (this.#limits.fits(textBytes, this.#values)) return;
    const remedy = this.#limits.fits(textBytes)
      ? 'it has too many JSON values, so split it, encode its value as a string'
      : 'check for a missing closing quote or bracket';
    throw tooLarge('the entry', remedy).at(`line ${this.#startLine}`);
  }

  #refusal(): Error {
    return malformedInput(`line ${this.#startLine}`, 'invalid JSON; a closing quote or bracket is missing');
  }
}
