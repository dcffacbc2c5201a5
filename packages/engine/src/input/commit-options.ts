/** What `commit` takes beside its commands. */
import type { Atomicity } from '@htkv/state';

import type { Commit } from '../base/commit.ts';
import type { ConditionInput } from './command-input.ts';
import type { BytesLike } from './key-bytes.ts';
import type { DurabilityOption } from './write-options.ts';

/** A range that must have exactly these keys, with these versions. */
export interface RangeContent {
  readonly gt?: BytesLike | undefined;
  readonly gte?: BytesLike | undefined;
  readonly lt?: BytesLike | undefined;
  readonly lte?: BytesLike | undefined;
  readonly prefix?: BytesLike | undefined;
  /** What `versions` of the store gives for the range. */
  readonly versions: readonly (readonly [key: BytesLike, version: number])[];
}

/** A system key that records the result of a commit, in the same atomic unit. */
export interface Receipt {
  /** The name that `KvStore.system` takes. */
  readonly system: string;
  readonly key: BytesLike;
  readonly expiresAt?: number | undefined;
  /**
   * The value, as text. Called with the longest possible result first, to reserve space, and then under the writer lock with the
   * real one; that text is padded with spaces. Must not use the store.
   */
  readonly describe: (commit: Commit) => string;
}

export interface CommitOptions extends DurabilityOption {
  /** `'perItem'` unless given. */
  readonly atomic?: Atomicity | undefined;
  /** Versions of keys, which the commands need not write. If one does not hold, nothing is applied. */
  readonly conditions?: readonly ConditionInput[] | undefined;
  /** As `conditions`, for everything in a range: nothing was added to it, changed or removed. */
  readonly ranges?: readonly RangeContent[] | undefined;
  /**
   * What is written is little, and needed to free room: on a full device it is taken as deletions are, from the reserve that is
   * kept for them.
   */
  readonly freesRoom?: boolean | undefined;
  /**
   * Written if and only if the commit is applied; if the key is present, nothing is applied. So a commit that is repeated takes
   * effect once. Only in a store with `supports.receipts`.
   */
  readonly receipt?: Receipt | undefined;
}
