/** The keys that this thread's calls on one store have reserved, or asked to reserve, in order to write them. */
import { keyText } from '@htkv/state/internal';

import type { UsedKey } from './footprint.ts';

const ofStores = new WeakMap<object, BusyKeys>();

export class BusyKeys {
  readonly #counts = new Map<string, number>();

  static of(store: object): BusyKeys {
    let keys = ofStores.get(store);
    if (keys === undefined) ofStores.set(store, (keys = new BusyKeys()));
    return keys;
  }

  hasAny(keys: readonly UsedKey[]): boolean {
    return this.#counts.size > 0 && keys.some(({ key }) => this.#counts.has(keyText(key)));
  }

  /** Returns the function that removes them again. */
  add(keys: readonly UsedKey[]): () => void {
    const counts = this.#counts;
    const names = keys.map(({ key }) => keyText(key));
    for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
    return () => {
      for (const name of names) {
        const count = counts.get(name)!;
        if (count === 1) counts.delete(name);
        else counts.set(name, count - 1);
      }
    };
  }
}
