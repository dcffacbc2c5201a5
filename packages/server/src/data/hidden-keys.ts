/** Leaves hidden keys out of ranges, such as those of users and API keys. */
import { Buffer } from 'node:buffer';

import type { AuthRange } from '@htkv/auth';
import type { RangeOptions } from '@htkv/engine';

interface Gap {
  readonly gte: Uint8Array;
  readonly lt: Uint8Array;
}

export class HiddenKeys {
  readonly #gaps: readonly Gap[];

  /** `ranges` are in key order, and do not overlap. */
  constructor(ranges: readonly AuthRange[]) {
    this.#gaps = ranges.map(({ gte, lt }) => ({ gte: Buffer.from(gte), lt: Buffer.from(lt) }));
  }

  has(key: Uint8Array): boolean {
    // Most keys come after all gaps.
    const last = this.#gaps.at(-1);
    if (last === undefined || Buffer.compare(key, last.lt) >= 0) return false;
    const gap = this.#gaps.find(({ lt }) => Buffer.compare(key, lt) < 0)!;
    return Buffer.compare(key, gap.gte) >= 0;
  }

  /** The parts of `range` between the hidden keys, in key order; some may be empty. */
  partsOf(range: RangeOptions): RangeOptions[] {
    const gaps = this.#gapsIn(range);
    return [undefined, ...gaps].map((before, index) => ({
      ...range,
      gte: greater(range.gte, before?.lt),
      lt: lesser(range.lt, gaps[index]?.gte),
    }));
  }

  /** A function that returns the index in {@link partsOf} of the part that has a key. */
  partFinder(range: RangeOptions): (key: Uint8Array) => number {
    const gaps = this.#gapsIn(range);
    return (key) => gaps.filter(({ gte }) => Buffer.compare(gte, key) <= 0).length;
  }

  /** The gaps that may overlap `range`. The others are dropped, since each part costs a read. */
  #gapsIn({ prefix = '', gt, gte, lt, lte }: RangeOptions): readonly Gap[] {
    const start = Buffer.from(prefix);
    const lower = [start, gt, gte].flatMap((bound) => (bound === undefined ? [] : [Buffer.from(bound)]));
    const upper = [lt, lte].flatMap((bound) => (bound === undefined ? [] : [Buffer.from(bound)]));
    return this.#gaps.filter(
      (gap) =>
        lower.every((bound) => Buffer.compare(bound, gap.lt) < 0) &&
        upper.every((bound) => Buffer.compare(gap.gte, bound) <= 0) &&
        Buffer.compare(gap.gte.subarray(0, start.length), start) <= 0,
    );
  }
}

function lesser(given: RangeOptions['lt'], bound: Uint8Array | undefined): RangeOptions['lt'] {
  if (given === undefined || bound === undefined) return given ?? bound;
  return Buffer.compare(Buffer.from(given), bound) < 0 ? given : bound;
}

function greater(given: RangeOptions['gte'], bound: Uint8Array | undefined): RangeOptions['gte'] {
  if (given === undefined || bound === undefined) return given ?? bound;
  return Buffer.compare(Buffer.from(given), bound) > 0 ? given : bound;
}
