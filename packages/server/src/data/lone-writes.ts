/**
 * Commits a lone write on the thread that handles its request. Waking the commit thread and being woken by it
 * takes longer than a sync on a fast disk. Concurrent writes use group commit, while this thread handles
 * other requests.
 */
import { setImmediate } from 'node:timers/promises';

import type { Commit, CommitOptions, SingleInput } from '@htkv/engine';

import type { ServedStore } from '../base/served-store.ts';
import type { SharedCounts } from '../counts/shared-counts.ts';
import { addToCounter } from './counter-write.ts';
import type { CounterChange, RangeDeletion, RequestWriter } from './writer.ts';

/** Larger values go to the commit thread, because they take longer to sync. */
const VALUE_BYTES_MAX = 64 * 1024;
/**
 * A sync that takes longer than this blocks other requests. If most recent syncs did, the commit thread takes
 * over for a while. A single slow sync is ignored: every disk is slow now and then.
 */
const SLOW_MS = 2;
/** How much the latest sync counts in the average. */
const WEIGHT = 1 / 8;
const PAUSE_MS = 1000;

export class LoneWrites implements RequestWriter {
  readonly #store: ServedStore;
  readonly #counts: SharedCounts;
  #slowShare = 0;
  #notBefore = 0;

  constructor(store: ServedStore, counts: SharedCounts) {
    this.#store = store;
    this.#counts = counts;
  }

  commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    return this.#isAlone(commands, options)
      ? this.#commitAlone(commands, options)
      : this.#store.commit(commands, options);
  }

  async increment(change: CounterChange): Promise<number> {
    const { key, by, durability, expiresAt, condition } = change;
    if (expiresAt === undefined && condition === undefined)
      return this.#store.increment(key, by, { durability });
    return addToCounter(this.#store, (commands, options) => this.commit(commands, options), change);
  }

  async clear({ parts, prepare, durability }: RangeDeletion): Promise<number> {
    await prepare();
    let removed = 0;
    for (const part of parts) removed += await this.#store.clear(part, { durability });
    return removed;
  }

  async #commitAlone(commands: readonly SingleInput[], options: CommitOptions): Promise<Commit> {
    const store = this.#store;
    // Read other pending requests first. Otherwise each would appear alone, and get a sync of its own.
    await setImmediate();
    if (!this.#isAlone(commands, options)) return store.commit(commands, options);
    const beganAt = performance.now();
    try {
      return store.commitSync!(commands, { ...options, durability: 'disk' });
    } finally {
      const endedAt = performance.now();
      const isSlow = endedAt - beganAt > SLOW_MS;
      this.#slowShare += WEIGHT * (Number(isSlow) - this.#slowShare);
      if (this.#slowShare > 1 / 2) this.#notBefore = endedAt + PAUSE_MS;
    }
  }

  #isAlone(commands: readonly SingleInput[], { durability = 'disk' }: CommitOptions): boolean {
    if (this.#store.commitSync === undefined || this.#counts.sum('requests') !== 1) return false;
    const isShort = commands.every((each) => each.type === 'delete' || each.value.length <= VALUE_BYTES_MAX);
    const isOne = commands.length <= 2 && isShort && durability === 'disk';
    return isOne && performance.now() >= this.#notBefore;
  }
}
