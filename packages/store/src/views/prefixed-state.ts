/** A held state of a store, as that of a prefixed view of it. */
import type { Entry } from '@htkv/state';

import type { Awaitable } from '../base/awaitable.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import type { RangeOptions } from '../input/range.ts';
import type { SkippedRange } from '../read/long-reads.ts';
import type { StoreRange } from '../read/ranges.ts';
import { HeldState } from '../store/held-state.ts';
import type { KeyPrefix } from './key-prefix.ts';
import { PrefixedStore } from './prefixed-store.ts';

export class PrefixedState extends HeldState {
  readonly #whole: HeldState;
  readonly #keys: KeyPrefix;
  readonly #view: PrefixedStore;

  constructor(whole: HeldState, keys: KeyPrefix) {
    super();
    this.#whole = whole;
    this.#keys = keys;
    this.#view = new PrefixedStore(whole, keys);
  }

  getEntry(key: BytesLike): Awaitable<Entry | undefined> {
    return this.#view.getEntry(key);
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

  async skip(range: RangeOptions): Promise<SkippedRange> {
    const { count, last } = await this.#whole.skip(this.#keys.range(range));
    return { count, last: last && this.#keys.strip(last) };
  }

  release(): void {
    this.#whole.release();
  }
}
