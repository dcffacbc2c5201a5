/** Splits the bytes of a text file into lines. */
import { Buffer } from 'node:buffer';

/** `line` has no line end, and is borrowed for the call; `number` counts from 1. */
export type OnLine = (line: Buffer, number: number) => void;

const LINE_FEED = 0x0a;
const RETURN = 0x0d;

export class Lines {
  readonly #onLine: OnLine;
  #pieces: Uint8Array[] = [];
  #number = 0;
  /**
   * The byte that ends lines: a line feed, optionally after a carriage return, or a carriage return alone.
   */
  #lineEnd: number | undefined;

  constructor(onLine: OnLine) {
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
    if (start < chunk.length) this.#pieces.push(chunk.slice(start));
  }

  end(): void {
    if (this.#pieces.length > 0) this.#emit(new Uint8Array(0));
  }

  #emit(last: Uint8Array): void {
    const line = Buffer.concat([...this.#pieces, last]);
    this.#pieces = [];
    this.#number += 1;
    this.#onLine(line.at(-1) === RETURN ? line.subarray(0, -1) : line, this.#number);
  }
}
