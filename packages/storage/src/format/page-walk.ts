/**
 * Walks over the items of a page of the log, each of which states its own length: records, commit trailers and padding.
 * It checks only that a length is possible. What else an item has to prove depends on where its bytes came from, and is
 * up to the caller.
 */
import { UNIT_BYTES, UNIT_LOG2 } from './geometry.ts';
import { recordLayout, RecordType } from './record.ts';

/** Local constants, since the compiler does not treat imported ones as constant. */
const { set: SET, delete: DELETE, pad: PAD, invalid: INVALID } = RecordType;
const UNIT = UNIT_BYTES;
const PREVIOUS = recordLayout.fields.previous.offset;
const UNIT_SHIFT = UNIT_LOG2;

/** Bytes of the log, and two views of them. */
export interface LogImage {
  readonly bytes: Uint8Array;
  readonly words: Int32Array;
  readonly view: DataView;
}

/** `bytes` must begin at a whole word of their buffer. */
export function imageOf(bytes: Uint8Array): LogImage {
  const { buffer, byteOffset, length } = bytes;
  return {
    bytes,
    words: new Int32Array(buffer, byteOffset, length >>> 2),
    view: new DataView(buffer, byteOffset, length),
  };
}

export function newImage(byteLength: number): LogImage {
  return imageOf(new Uint8Array(byteLength));
}

export class PageWalk {
  /** Where the current item begins; once {@link next} has returned false, where the walk has stopped. */
  at = 0;
  /** Length of the current item; 0 if there is none. */
  bytes = 0;
  #first = 0;
  readonly #view: DataView;
  readonly #end: number;

  /** Starts before the item at byte `from` of `view`; no item may reach beyond `end`. */
  constructor(view: DataView, from: number, end: number) {
    this.#view = view;
    this.#end = end;
    this.at = from;
  }

  /** Moves to the next item; false at the end, and before an item whose length is impossible. */
  next(): boolean {
    const at = (this.at += this.bytes);
    const first = at + UNIT <= this.#end ? this.#view.getInt32(at, true) : 0;
    const bytes = (first & 0xffff) << UNIT_SHIFT;
    this.#first = first;
    this.bytes = at + bytes <= this.#end ? bytes : 0;
    return this.bytes !== 0;
  }

  /** Moves to the next set or delete, skipping other items; false if there is none. */
  nextRecord(): boolean {
    while (this.next()) if (this.isRecord) return true;
    return false;
  }

  /** Continues the walk before the item at `at`. */
  seek(at: number): void {
    this.at = at;
    this.bytes = 0;
  }

  /** Whether the walk has reached its end, as opposed to stopping at an impossible length. */
  get isComplete(): boolean {
    return this.at >= this.#end;
  }

  /** A {@link RecordType}, or an unknown one. */
  get type(): number {
    return (this.#first >>> 16) & 0xff;
  }

  get flags(): number {
    return this.#first >>> 24;
  }

  /** Whether the current item, a record, replaces no earlier record of its key. */
  get isFirstOfKey(): boolean {
    return this.#view.getInt32(this.at + PREVIOUS, true) === 0;
  }

  get isRecord(): boolean {
    const { type } = this;
    return type === SET || type === DELETE;
  }

  /**
   * Whether the item is padding with other bytes than zeros. Padding has no checksum, and one flipped bit can turn a record
   * into it, or extend it over the next records.
   */
  get isDamagedPad(): boolean {
    if (this.type !== PAD) return false;
    const end = this.at + this.bytes;
    for (let at = this.at + 4; at < end; at += 4) if (this.#view.getInt32(at, true) !== 0) return true;
    return false;
  }

  /** Whether the item only takes up space. */
  get isFiller(): boolean {
    const { type } = this;
    return type === PAD || type === INVALID;
  }
}
