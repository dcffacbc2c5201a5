/**
 * One state of a store, which later writes do not change. A read of several steps takes place in one; see
 * `docs/internals/contract.md`.
 */

import { unsupported } from '../base/failure.ts';
import { BACKEND } from '../base/identity.ts';
import type { RangeOptions } from '../input/range.ts';
import type { SkippedRange } from '../read/long-reads.ts';
import { PLAIN_BACKEND, type Backend } from './backend.ts';
import { BaseStore } from './base-store.ts';
import type { StoreSupport } from './kv-store.ts';
import type { LentReads } from './local-store.ts';

const SUPPORTS: StoreSupport = {
  writes: false,
  ranges: true,
  watch: false,
  synchronous: false,
  systemKeys: false,
};

/** A store that only reads. Its entries expire by the time at which it was taken. Once it is lost, reads fail with `stateLost`. */
export abstract class HeldState extends BaseStore {
  readonly supports: StoreSupport = SUPPORTS;
  /** Set if its engine is in this thread. */
  readonly lent: LentReads | undefined;

  constructor(lent?: LentReads) {
    super();
    this.lent = lent;
  }

  /** Counts a range up to its limit, and tells where it continues. */
  abstract skip(range: RangeOptions): Promise<SkippedRange>;
  /** Lets the store drop what only this state shows. Idempotent, and never throws. */
  abstract release(): void;

  /** @internal */
  get [BACKEND](): Backend {
    return { ...PLAIN_BACKEND, skip: (range) => this.skip(range) };
  }

  override async count(range: RangeOptions = {}): Promise<number> {
    return (await this.skip(range)).count;
  }

  commit(): never {
    throw unsupported('writes to a snapshot');
  }

  watch(): never {
    throw unsupported('watches of a snapshot');
  }

  async close(): Promise<void> {
    this.release();
  }
}
