/** What a copy of a whole store is compared with. A copy takes its keys from the ordered index, so this is the hash index. */
import type { Steps } from '../base/steps.ts';
import { discardOrder, repairOrder, type OrderMismatch } from '../check/check-order.ts';
import { SLOT_BYTES, UNIT_LOG2 } from '../format/geometry.ts';
import { keysSet } from '../index/expiry/key-counts.ts';
import { EVERY_KEY } from '../index/ordered/key-tree/key-range.ts';
import { KeySteps } from '../index/ordered/key-tree/key-steps.ts';
import type { LogStore } from './log-store.ts';
import type { StoreContext } from './store-context.ts';

/** The keys of one key space that are not deleted. */
export interface KeyCount {
  /** Expired ones included. */
  readonly stored: number;
  readonly live: number;
}

const KEYS_PER_STEP = 4096;

export class StoreCensus {
  readonly #context: StoreContext;

  constructor(store: LogStore) {
    this.#context = store.context;
  }

  get directory(): string {
    return this.#context.directory;
  }

  /** The `maxLogSize` that gives a new store the same address space; undefined if the default does. */
  get maxLogSize(): number | undefined {
    const { alignmentLog2, slotCount } = this.#context.ring.addresses;
    return alignmentLog2 === UNIT_LOG2 ? undefined : slotCount * SLOT_BYTES;
  }

  /** The caller holds the writer lock. O(keys with an expiry time). */
  count(now: number, system: true | undefined): KeyCount {
    const { control, index } = this.#context;
    return { stored: keysSet(control, system), live: index.liveKeys(now, system) };
  }

  /** Whether the newest record of `key` is a tombstone, damaged or not; undefined if its header is lost. */
  isDeleted(key: Uint8Array, system: true | undefined): boolean | undefined {
    const { index, session } = this.#context;
    return session.run(() => index.isDeleted(key, system));
  }

  /** The user keys that the ordered index lacks. Damage does not stop it. O(keys), under the writer lock. */
  keysOutOfOrder(): number {
    const { control, index, session } = this.#context;
    return session.run(() => {
      let left = keysSet(control, undefined);
      for (const steps = new KeySteps(EVERY_KEY, KEYS_PER_STEP); ;) {
        const keys = index.ordered.list(steps.range, false, steps.limit, Number.POSITIVE_INFINITY).toArray();
        // An index that was built past damage lists the keys of damaged tombstones, which must not make up for others.
        const listed = index.ordered.hasOmitted
          ? keys.filter((key) => !index.isDeleted(key, undefined))
          : keys;
        left -= listed.length;
        if (!steps.pass(keys)) return Math.max(0, left);
      }
    });
  }

  repairOrder(): Steps<OrderMismatch | undefined> {
    return repairOrder(this.#context);
  }

  discardOrder(mismatch: OrderMismatch): void {
    discardOrder(this.#context, mismatch);
  }
}
