/** Splits the bytes of a text file into lines. */
import { Buffer } from 'node:buffer';

import { tooLarge, type HeapLimits } from '../base/heap-limits.ts';

/** `line` has no line end, and is borrowed for the call; `number` counts from 1. */
export type OnLine = (line: Buffer, number: number) => void;

const LINE_FEED = 0x0a;
const RETURN = 0x0d;
const BLANK = 0x20;
const BACKSLASH = 0x5c;
/** An escape or a word takes about a quarter of what an entry does. */
const MARKS_PER_VALUE = 4;

export class Lines {
  readonly #onLine: OnLine;
  readonly #limits: HeapLimits;
  #pieces: Uint8Array[] = [];
  #bytes = 0;
  /** The blanks and backslashes in `#pieces`, each of which may begin a word or an escape. */
  #marks = 0;
  #number = 0;
  /**
   * The byte that ends lines: a line feed, optionally after a carriage return, or a carriage return alone.
   */
  #lineEnd: number | undefined;

  constructor(onLine: OnLine, limits: HeapLimits) {
    this.#limits = limits;
    this.#onLine = onLine;
  }

  /** The first chunk decides how lines end, so it must be the whole file or contain many of its lines. */
  push(chunk: Uint8Array): void {
    this.#lineEnd ??= chunk.includes(RETURN) && !chunk.includes(LINE_FEED) ? RETURN : LINE_FEED;
    let start = 0;
    for (let end = chunk.indexOf(this.#lineEnd); end !== -1; end = chunk.indexOf(this.#lineEnd, start)) {
      this.#emit(chunk.subarray(start, end));
      start = end + 1;
    }
    if (start === chunk.length) return;
    const piece = chunk.slice(start);
    this.#pieces.push(piece);
    this.#bytes += piece.length;
    for (const byte of piece) if (byte <= BLANK || byte === BACKSLASH) this.#marks += 1;
    if (!this.#limits.fits(this.#bytes, this.#marks / MARKS_PER_VALUE))
      throw tooLarge('the line', 'check its line ends').at(`line ${this.#number + 1}`);
  }

  end(): void {
    if (this.#pieces.length > 0) this.#emit(new Uint8Array(0));
  }

  #emit(last: Uint8Array): void {
    const line = Buffer.concat([...this.#pieces, last]);
    [this.#pieces, this.#bytes, this.#marks] = [[], 0, 0];
    this.#number += 1;
    this.#onLine(line.at(-1) === RETURN ? line.subarray(0, -1) : line, this.#number);
  }
}
