/** Reads a range whose values may be missing or damaged: an export saves everything else, and names the keys. */
import type { Awaitable, Entry, RangeOptions } from '@htkv/store';

/** A store, or what a caller may read of one. */
export interface EntrySource<Item = Entry> {
  fullEntries(range: RangeOptions): AsyncIterable<readonly [key: Uint8Array, entry: Item]>;
  keys(range: RangeOptions): AsyncIterable<Uint8Array>;
  getEntry(key: Uint8Array): Awaitable<Item | undefined>;
}

/** Range reads resume after this many single reads without a loss. */
const KEYS_PER_ROUND = 256;
const READS_AT_ONCE = 16;
const KEYS_MAX = 10_000;

/** The values that could not be read. */
export class LostValues {
  count = 0;
  /** The keys of the first 10,000 lost values. */
  readonly keys: Uint8Array[] = [];
  /** The error of the first lost value. */
  cause: Error | undefined;

  /** Whether an error means that a value is lost, and not that reading fails for now. */
  readonly isLoss: (error: unknown) => boolean;

  constructor(isLoss: (error: unknown) => boolean) {
    this.isLoss = isLoss;
  }

  get message(): string {
    return `${this.count} of the values could not be read; the rest were exported`;
  }

  add(key: Uint8Array, cause: Error): void {
    this.cause ??= cause;
    this.count += 1;
    if (this.keys.length < KEYS_MAX) this.keys.push(key);
  }
}

/** The readable entries of an ascending range without a limit. Throws every error that is not a loss. */
export async function* entriesPastLoss<Item>(
  source: EntrySource<Item>,
  range: RangeOptions,
  lost: LostValues,
): AsyncGenerator<readonly [key: Uint8Array, entry: Item], void, undefined> {
  let last: Uint8Array | undefined;
  const rest = (): RangeOptions => (last === undefined ? range : { ...range, gt: last });
  for (;;) {
    try {
      for await (const item of source.fullEntries(rest())) {
        yield item;
        last = item[0];
      }
      return;
    } catch (error) {
      if (!lost.isLoss(error)) throw error;
    }
    // A range reads ahead, so its error does not say which key is lost.
    for (let countBefore = -1; lost.count > countBefore;) {
      countBefore = lost.count;
      const keys: Uint8Array[] = [];
      for await (const key of source.keys({ ...rest(), limit: KEYS_PER_ROUND })) keys.push(key);
      yield* singleEntries(source, keys, lost);
      if (keys.length < KEYS_PER_ROUND) return;
      last = keys.at(-1);
    }
  }
}

async function* singleEntries<Item>(
  source: EntrySource<Item>,
  keys: readonly Uint8Array[],
  lost: LostValues,
): AsyncGenerator<readonly [key: Uint8Array, entry: Item], void, undefined> {
  for (let first = 0; first < keys.length; first += READS_AT_ONCE) {
    const group = keys.slice(first, first + READS_AT_ONCE);
    const reads = await Promise.allSettled(group.map(async (key) => source.getEntry(key)));
    for (const [index, read] of reads.entries()) {
      if (read.status === 'rejected') {
        if (!lost.isLoss(read.reason)) throw read.reason;
        lost.add(group[index]!, read.reason as Error);
      } else if (read.value !== undefined) yield [group[index]!, read.value];
    }
  }
}
