/** The held state of a layer, which is a second instance of that layer over the held state below it. */
import type { Entry } from '@htkv/state';

import type { Awaitable } from '../base/awaitable.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import type { RangeOptions } from '../input/range.ts';
import { countInSlices, type SkippedRange } from '../read/long-reads.ts';
import type { StoreRange } from '../read/ranges.ts';
import { BaseState } from '../store/base-state.ts';
import { type HeldState } from '../store/held-state.ts';
import type { KvStore } from '../store/kv-store.ts';
import { skipKeys } from './skip-keys.ts';

export class ViewState extends BaseState {
  readonly #view: KvStore;
  readonly #below: Pick<HeldState, 'release'>;

  constructor(view: KvStore, below: Pick<HeldState, 'release'>) {
    super();
    this.#view = view;
    this.#below = below;
  }

  getEntry(key: BytesLike): Awaitable<Entry | undefined> {
    return this.#view.getEntry(key);
  }

  override has(key: BytesLike): Awaitable<boolean> {
    return this.#view.has(key);
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    return this.#view.getMany(keys);
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#view.fullEntries(range);
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#view.keys(range);
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#view.versions(range);
  }

  override count(range?: RangeOptions): Promise<number> {
    return countInSlices(this.#view, range);
  }

  skip(range: RangeOptions): Promise<SkippedRange> {
    return skipKeys(this.#view, range);
  }

  release(): void {
    this.#below.release();
  }
}
