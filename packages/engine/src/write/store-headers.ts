/** The newest records of the store, for checking the conditions of a batch. Requires the writer lock. */
import type { Command, EntryHead, KeyBounds, StatePort } from '@htkv/state';
import { EVERY_KEY, type KeyRange, type LogStore } from '@htkv/storage/internal';

/** Keys of a range that are looked up at a time. */
const KEYS_PER_STEP = 1024;

export class StoreHeaders implements Pick<StatePort, 'head' | 'headsIn'> {
  readonly #store: LogStore;

  constructor(store: LogStore) {
    this.#store = store;
  }

  /**
   * Completes the ordered index if any of `commands` is a batch with ranges. Called without the lock, which is
   * then taken for a few milliseconds at a time.
   */
  prepare(commands: readonly Command[]): void {
    const hasRanges = commands.some((each) => each.type === 'batch' && (each.ranges ?? []).length > 0);
    if (hasRanges) this.#store.collectKeys(EVERY_KEY, false, 1, Number.POSITIVE_INFINITY);
  }

  head(key: Uint8Array, system?: true): EntryHead | undefined {
    const { writer } = this.#store.writing;
    writer.find(key, system);
    return writer.head;
  }

  *headsIn(range: KeyBounds): Generator<readonly [key: Uint8Array, header: EntryHead], void, undefined> {
    const upper = range.lt ?? range.lte;
    const upperInclusive = range.lt === undefined;
    let lower = range.gt ?? range.gte;
    let lowerInclusive = range.gt === undefined;
    for (;;) {
      const { system } = range;
      const bounds: KeyRange = { lower, lowerInclusive, upper, upperInclusive, system };
      const keys = this.#store.collectKeys(bounds, false, KEYS_PER_STEP, Number.POSITIVE_INFINITY);
      for (const key of keys) {
        const header = this.head(key, system);
        if (header !== undefined) yield [key, header];
      }
      if (keys.length < KEYS_PER_STEP) return;
      lower = keys.at(-1)!;
      lowerInclusive = false;
    }
  }
}
