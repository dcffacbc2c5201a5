/** Writes are visible before they are durable, and a client must not act on what a crash can take back. So reads wait for the disk. */
import { errorCode, type Awaitable } from '@htkv/engine';

import type { ServedStore } from '../base/served-store.ts';

/** Each failed attempt means that writes were rolled back during it. */
const ATTEMPTS_MAX = 5;

export class DurableReads {
  readonly #store: ServedStore;
  /** While this is the latest sequence, everything visible is on disk. */
  #durableSequence = -1;

  constructor(store: ServedStore) {
    this.#store = store;
  }

  /** Resolves with what `step` has read, once that is on disk. Repeats it if a full device has rolled writes back meanwhile. */
  async read<Result>(step: () => Awaitable<Result>): Promise<Result> {
    const store = this.#store;
    for (let attempt = 1; ; attempt += 1) {
      const durableSequence = this.#durableSequence;
      const reading = step();
      const result = reading instanceof Promise ? await reading : reading;
      const sequence = store.latestSequence?.() ?? durableSequence;
      if (sequence === durableSequence) return result;
      try {
        await store.durable?.(sequence);
      } catch (error) {
        if (attempt === ATTEMPTS_MAX) throw error;
        if (errorCode(error) !== 'STORAGE_NO_SPACE') continue;
        // The latest write is gone for good. This syncs those before it.
        store.commitSync?.([], { durability: 'disk' });
        this.#durableSequence = sequence;
        continue;
      }
      this.#durableSequence = sequence;
      return result;
    }
  }
}
