/** The keys and ranges that requests read or write. Bounds count as inclusive, and system keys are not told from others. */
import { Buffer } from 'node:buffer';

import { checkRange, type BytesLike, type RangeOptions } from '@htkv/store';

import type { Read, Write } from '../protocol/requests.ts';

/** Sorts after the text of every key, which has only characters up to U+00FF. */
const AFTER_ALL = '\u0100';

export class Footprint {
  readonly #keys = new Set<string>();
  readonly #ranges: (readonly [lower: string, upper: string])[] = [];

  /** With `reached`, a range counts only up to that key. */
  addRead(read: Read, reached?: Uint8Array): this {
    if ('key' in read) this.#keys.add(textOf(read.key));
    else if ('keys' in read) for (const key of read.keys) this.#keys.add(textOf(key));
    else this.#addRange(read.range, reached);
    return this;
  }

  addWritten(write: Write): this {
    for (const { key } of write.type === 'commit' ? write.commands : [write]) this.#keys.add(textOf(key));
    return this;
  }

  addConditions(write: Write): this {
    if (write.type !== 'commit') return this;
    const { conditions = [], ranges = [] } = write.options;
    for (const { key } of conditions) this.#keys.add(textOf(key));
    for (const { versions: _, ...bounds } of ranges) this.#addRange(bounds, undefined);
    return this;
  }

  overlaps(other: Footprint): boolean {
    for (const key of other.#keys) if (this.#keys.has(key)) return true;
    return this.#hasRangeOver(other) || other.#hasRangeOver(this);
  }

  #hasRangeOver(other: Footprint): boolean {
    return this.#ranges.some(
      ([lower, upper]) =>
        [...other.#keys].some((key) => lower <= key && key <= upper) ||
        other.#ranges.some(([first, last]) => lower <= last && first <= upper),
    );
  }

  #addRange(range: RangeOptions, reached: Uint8Array | undefined): void {
    const { keys, reverse } = checkRange(range);
    const [lower, upper] = reverse
      ? [reached ?? keys.lower, keys.upper]
      : [keys.lower, reached ?? keys.upper];
    this.#ranges.push([textOf(lower ?? ''), upper === undefined ? AFTER_ALL : textOf(upper)]);
  }
}

function textOf(key: BytesLike): string {
  return Buffer.from(key).toString('latin1');
}
