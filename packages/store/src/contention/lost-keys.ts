/** The keys that a thread's attempts on one store wanted to write when they recently lost. */
import { copyBytes } from '@htkv/state/internal';

import { ByKey } from '../base/by-key.ts';
import type { UsedKey } from './footprint.ts';

/** They are forgotten after so many lookups, or when there are more. */
const LOST_MAX = 4096;

export interface LostKey {
  readonly key: Uint8Array;
  /** The turn of the last attempt that has updated it since. */
  updater: { readonly isOver: boolean } | undefined;
}

export class LostKeys {
  #keys: ByKey<LostKey> | undefined;
  #lookupsLeft = 0;

  add(written: readonly UsedKey[]): void {
    if (this.#keys === undefined || this.#keys.all.length > LOST_MAX) {
      this.#keys = new ByKey();
      this.#lookupsLeft = LOST_MAX;
    }
    for (const { key } of written.slice(0, LOST_MAX))
      if (this.#keys.find(key) === undefined) this.#keys.set({ key: copyBytes(key), updater: undefined });
  }

  find(key: Uint8Array): LostKey | undefined {
    if (this.#keys !== undefined && (this.#lookupsLeft -= 1) < 0) this.#keys = undefined;
    return this.#keys?.find(key);
  }
}
