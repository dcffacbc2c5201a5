/**
 * Determines whether a value was read from memory, from disk or from object storage, and counts each. A store
 * begins to read within the call, so the reads that went to a file or to a bucket meanwhile are those of the
 * call.
 */
import type { ServedStore } from '../base/served-store.ts';
import type { SharedCounts, Tier } from './shared-counts.ts';

type Counted = Pick<ServedStore, 'coldHead' | 'coldReads' | 'tier'>;

export class TierCount {
  readonly #store: Counted;
  readonly #counts: SharedCounts;
  readonly #isNode: boolean;

  constructor(store: Counted, counts: SharedCounts, isNode = false) {
    this.#isNode = isNode;
    this.#store = store;
    this.#counts = counts;
  }

  /** `read` starts the read before it returns its promise. */
  async read<Result>(
    key: Uint8Array,
    read: () => Promise<Result | undefined>,
  ): Promise<{ found: Result | undefined; tier: Tier }> {
    const { coldReads, tier: bucket } = this.#store;
    const requests = bucket?.requests;
    // A node of a cluster begins its read later.
    const isOffloaded = this.#isNode && this.#store.coldHead?.(key) !== undefined;
    const reading = read();
    let tier: Tier = this.#store.coldReads === coldReads ? 'memory' : 'disk';
    if (isOffloaded || bucket?.requests !== requests) tier = 'object';
    const found = await reading;
    if (found !== undefined) this.#counts.add(tier, 1);
    return { found, tier };
  }

  /** The share of reads served from memory; 0 before the first read. */
  get hitRate(): number {
    const memory = this.#counts.sum('memory');
    const all = memory + this.#counts.sum('disk') + this.#counts.sum('object');
    return all === 0 ? 0 : memory / all;
  }
}
