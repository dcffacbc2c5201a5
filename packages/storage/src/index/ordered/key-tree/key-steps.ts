/** Divides a walk over a range into lists that are bounded in bytes too, since a key may have 64 KiB. */
import { rangeAfter, type KeyRange } from './key-range.ts';

/** The length of the keys is not known before the first list. */
const KEYS_FIRST = 4;

export class KeySteps {
  /** What the next list is asked for. */
  range: KeyRange;
  limit: number = KEYS_FIRST;
  readonly #keysMax: number;
  readonly #bytesMax: number;

  constructor(range: KeyRange, keysMax: number, bytesMax: number = 256 * 1024) {
    this.range = range;
    this.#keysMax = keysMax;
    this.#bytesMax = bytesMax;
  }

  /** Moves past the list `keys`; false if the range has ended in it. */
  pass(keys: readonly Uint8Array[]): boolean {
    if (keys.length < this.limit) return false;
    const bytes = keys.reduce((sum, { length }) => sum + length, 1);
    this.range = { ...rangeAfter(this.range, keys.at(-1)!, false), system: this.range.system };
    this.limit = Math.min(this.#keysMax, Math.ceil((this.#bytesMax * keys.length) / bytes));
    return true;
  }
}
