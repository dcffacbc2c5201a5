/**
 * One state of a store, which later writes do not change. A read of several steps takes place in one; see
 * `docs/internals/contract.md`.
 */

import type { RangeOptions } from '../input/range.ts';
import type { SkippedRange } from '../read/long-reads.ts';
import type { KvStore } from './kv-store.ts';
import type { LentReads } from './local-store.ts';

/** A store that only reads. Its entries expire by the time at which it was taken. Once it is lost, reads fail with `stateLost`. */
export interface HeldState extends KvStore {
  /** Set if its engine is in this thread. */
  readonly lent: LentReads | undefined;
  /** Counts a range up to its limit, and tells where it continues. */
  skip(range: RangeOptions): Promise<SkippedRange>;
  /** Lets the store drop what only this state shows. Idempotent, and never throws. */
  release(): void;
}
