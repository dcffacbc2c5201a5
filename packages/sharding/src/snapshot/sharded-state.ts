/** One state of shards that are engines, as the layers hold it. It shows each batch as a whole, or nothing of it. */
import type { BytesLike, Entry, KvStore, RangeOptions, StoreRange } from '@htkv/engine';
import type { EngineState } from '@htkv/engine/internal';
import { keyBytes } from '@htkv/store';
import {
  BaseState,
  checkRange,
  countInSlices,
  holdState,
  isPrefixedView,
  PagedRange,
  PrefixedStore,
  run,
  skipByListing,
  type KeyPrefix,
  type SkippedRange,
} from '@htkv/store/internal';

import { keyHash } from '../placement/key-hash.ts';
import type { Layout } from '../placement/layout.ts';
import { FULL_ENTRIES, KEYS, readListed, VERSIONS, type Listing } from '../range/merged-range.ts';
import { skipMerged } from '../range/merged-skip.ts';
import type { Patch } from '../range/patch.ts';

/** The keys of one shard, and the writes that it lacks. */
export class HeldShard {
  readonly store: KvStore;
  readonly patch: Patch | undefined;
  readonly state: EngineState;
  readonly #keys: KeyPrefix | undefined;

  /** `present` is a key space of an engine, or a prefixed view of one. */
  constructor(present: KvStore, patch: Patch | undefined) {
    const whole = isPrefixedView(present) ? present.whole : undefined;
    this.state = holdState(whole?.store ?? present) as EngineState;
    this.store = whole === undefined ? this.state : new PrefixedStore(this.state, whole.keys);
    this.patch = patch;
    this.#keys = whole?.keys;
  }

  keyInEngine(key: Uint8Array): Uint8Array {
    return this.#keys?.add(key) ?? key;
  }
}

export class ShardedState extends BaseState {
  readonly #shards: readonly HeldShard[];
  readonly #layout: Layout;
  /** The time by which the entries of patches expire. */
  readonly #takenAt: number;

  /** Takes ownership of `shards`, which are in the order of their indexes. */
  constructor(shards: readonly HeldShard[], layout: Layout, takenAt: number) {
    super();
    this.#shards = shards;
    this.#layout = layout;
    this.#takenAt = takenAt;
  }

  getEntry(key: BytesLike): Entry | undefined {
    return this.#find(key, (state, whole) => state.getEntry(whole));
  }

  /** The entry as it is stored, for a cold tier. */
  getHeld(key: BytesLike): Entry | undefined {
    return this.#find(key, (state, whole) => state.reader.getHeld(whole));
  }

  override has(key: BytesLike): boolean {
    return this.#find(key, (state, whole) => state.has(whole) || undefined) !== undefined;
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#range(FULL_ENTRIES, range);
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#range(KEYS, range);
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#range(VERSIONS, range);
  }

  override async count(range: RangeOptions = {}): Promise<number> {
    if (!this.#isSettled) return super.count(range);
    const counts = await Promise.all(this.#shards.map(({ store }) => countInSlices(store, range)));
    const sum = counts.reduce((left, right) => left + right, 0);
    return Math.min(sum, range.limit ?? sum);
  }

  skip(range: RangeOptions): Promise<SkippedRange> {
    const list = (rest: RangeOptions): Promise<SkippedRange> => skipByListing(this, rest);
    return this.#isSettled
      ? skipMerged(
          this.#shards.map(({ store }) => store),
          range,
          list,
        )
      : list(range);
  }

  release(): void {
    for (const { state } of this.#shards) state.release();
  }

  /** Whether each key is in exactly one shard. */
  get #isSettled(): boolean {
    return !this.#layout.isMoving && this.#shards.every(({ patch }) => patch === undefined);
  }

  /** During a resize, a key is in its old shard or in its new one. */
  #find<Found>(
    given: BytesLike,
    read: (state: EngineState, key: Uint8Array) => Found | undefined,
  ): Found | Entry | undefined {
    const key = keyBytes(given);
    const hash = keyHash(key);
    const findIn = (index: number): Found | Entry | undefined => {
      const shard = this.#shards[index]!;
      const { patch, state } = shard;
      return patch?.has(key) === true ? patch.entry(key, this.#takenAt) : read(state, shard.keyInEngine(key));
    };
    const layout = this.#layout;
    return findIn(layout.source(hash)) ?? (layout.isMoving ? findIn(layout.target(hash)) : undefined);
  }

  #range<Content, Item>(listing: Listing<Content, Item>, range: RangeOptions | undefined): StoreRange<Item> {
    const { from, to } = this.#layout;
    const shards = from <= to ? this.#shards : this.#shards.toReversed();
    return new PagedRange(checkRange(range), Infinity, async (rest) => {
      // A synchronous range would bring the ordered index up to date without a pause.
      for (const { state } of shards) await state.skip({ limit: 1 });
      return run(readListed(shards, listing, rest, () => this.#takenAt));
    });
  }
}
