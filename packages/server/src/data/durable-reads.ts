/** Writes are visible before they are durable, and a client must not act on what a crash can take back. So reads wait for the disk. */
import { errorCode, type Awaitable, type KvStore } from '@htkv/engine';
import { holdState, isStateLost, whenReady, whenStateIsDurable, type HeldState } from '@htkv/store/internal';

import type { ServedStore } from '../base/served-store.ts';
import { snapshotLost } from './held-snapshots.ts';

/** Each failed attempt means that writes were rolled back during it. */
const ATTEMPTS_MAX = 5;

const ANY_KEY = Uint8Array.of(0);

export interface Reads {
  read<Result>(step: () => Awaitable<Result>): Promise<Result>;
}

/** The reads of a state from {@link holdDurably}, which need not wait. */
export const HELD_READS: Reads = {
  async read(step) {
    try {
      return await step();
    } catch (error) {
      throw isStateLost(error) ? snapshotLost() : error;
    }
  },
};

/** A state of each store, taken in their order, once all are on disk. The caller must release them. */
export async function holdDurably(
  reads: Reads,
  stores: readonly KvStore[],
): Promise<(HeldState | undefined)[]> {
  const states: (HeldState | undefined)[] = [];
  const release = (): void => states.splice(0).forEach((state) => state?.release());
  try {
    await reads.read(async () => {
      release();
      for (const store of stores) {
        const state = holdState(store);
        states.push(state);
        // A state in another process is certain to be taken only once a read has returned.
        const taken = whenReady(state && whenStateIsDurable(store), () => state?.has(ANY_KEY));
        if (taken instanceof Promise) await taken.catch(ignoreForbidden);
      }
    });
    return states;
  } catch (error) {
    release();
    throw error;
  }
}

/** The served store may be a client whose token covers only some keys. Its state is taken all the same. */
function ignoreForbidden(error: unknown): void {
  if (errorCode(error) !== 'SERVER_FORBIDDEN') throw error;
}

export class DurableReads implements Reads {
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
