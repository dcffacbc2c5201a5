/** Makes text of the keys of a range, many with one call of the decoder, which costs more than their bytes do. */
import type { PackedKeys } from '../index/ordered/key-tree/packed-keys.ts';

/** The text of a key may keep that of its whole run alive. */
const RUN_WORDS = 512 / 4;

export class KeyTexts {
  /** The words of the current run, and their text if that is ASCII. */
  #start = 0;
  #end = 0;
  #text: string | undefined;

  /** Must be called when the keys have changed. */
  clear(): void {
    this.#end = 0;
  }

  /** The text of a key without its first `omitted` bytes; undefined unless the key is ASCII. */
  at(keys: PackedKeys, index: number, omitted: number): string | undefined {
    const start = keys.starts[index]!;
    const length = keys.lengths[index]!;
    const end = start + (length >>> 2) + 1;
    if (start < this.#start || end > this.#end) this.#beginRun(keys, index, start, end);
    const text = this.#text;
    if (text === undefined) return keys.asciiText(start, end)?.slice(omitted, length);
    const from = 4 * (start - this.#start);
    return text.slice(from + omitted, from + length);
  }

  /** Decodes a key together with those that follow it in the list, as long as they are near it in memory. */
  #beginRun(keys: PackedKeys, index: number, start: number, end: number): void {
    const { starts, lengths, count } = keys;
    for (let next = index + 1; next < count; next += 1) {
      const least = Math.min(start, starts[next]!);
      const most = Math.max(end, starts[next]! + (lengths[next]! >>> 2) + 1);
      if (most - least > RUN_WORDS) break;
      start = least;
      end = most;
    }
    this.#start = start;
    this.#end = end;
    this.#text = keys.asciiText(start, end);
  }
}
