/** How much a reader may parse at a time. Running out of heap ends the process, so input is measured before it is decoded. */
import { getHeapStatistics } from 'node:v8';

import { EntryFault } from './entry-fault.ts';

/** The reported limit includes up to this much for the young generation, which does not retain large objects. */
const YOUNG_BYTES_MAX = 192 * 1024 * 1024;
/** Peak memory as a multiple of the input string, which is parsed, parsed again with exact numbers, and serialised. */
const TEXT_COPIES = 6;
/** A JSON value, a cell or a word may become an entry, with its objects and buffers. */
const VALUE_BYTES = 512;

export class HeapLimits {
  readonly #heapBytes: number;
  readonly #valuesMax: number;

  /** `valuesMax` lowers the number of values further. */
  constructor(valuesMax: number = Infinity, heapBytes: number = oldGenerationBytes()) {
    this.#heapBytes = heapBytes;
    this.#valuesMax = valuesMax;
  }

  /** How many values fit. A reader that waits for the end of a long entry collects no more bytes before it looks again. */
  get valuesMax(): number {
    return Math.min(this.#valuesMax, Math.floor(this.#heapBytes / VALUE_BYTES));
  }

  /** Whether `values` fit in the heap together with a string of `textBytes`. */
  fits(textBytes: number, values: number = 0): boolean {
    return values <= this.#valuesMax && textBytes * TEXT_COPIES + values * VALUE_BYTES <= this.#heapBytes;
  }
}

/** The fault of `what`, such as `the row`, which does not fit. */
export function tooLarge(what: string, remedy: string): EntryFault {
  return new EntryFault(
    `${what} is too large for the memory of this process`,
    `${remedy}, or raise --max-old-space-size in NODE_OPTIONS`,
  );
}

function oldGenerationBytes(): number {
  const limit = getHeapStatistics().heap_size_limit;
  return Math.max(limit - YOUNG_BYTES_MAX, limit / 4);
}
