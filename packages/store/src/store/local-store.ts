/**
 * A store whose data this thread reaches without waiting, as the library's own layers use it: without the checks, copies and
 * reports of `KvStore`. Keys must be valid, and are borrowed for the call.
 */
import type { Durability } from '@htkv/replication';
import type { Entry, KeyCondition, SingleCommand } from '@htkv/state';

import type { Awaitable } from '../base/awaitable.ts';
import type { Commit } from '../base/commit.ts';
import type { WriteContext } from '../base/write-context.ts';
import type { Reservations } from '../contention/reservations.ts';
import type { CommitBatch } from '../input/commit-input.ts';
import type { CheckedRange } from '../input/range.ts';
import type { HeldSnapshot } from '../transaction/held-snapshot.ts';
import type { VersionCondition } from '../transaction/transaction-hooks.ts';

/**
 * Makes something of the `length` bytes from word `from` on, which are followed by zeros up to a whole word. They are the store's
 * own memory, and do not change during the call. It must not throw or call the store, and its result may be dropped.
 */
export type Take<Item> = (words: Int32Array, from: number, length: number) => Item;

/** The reading half. A guest has it for the files of its owner, and returns `Unknown` for a key that only the owner can read, as the owner does for one that has to wait. */
export interface LocalReader<Unknown = 'unknown'> {
  has(key: Uint8Array): boolean | Unknown;
  /** The value may share its buffer, and must not be changed. */
  readEntry(key: Uint8Array): Entry | undefined | Unknown;
  /** A value that it cannot lend comes as an array. */
  takeValue<Item>(key: Uint8Array, take: Take<Item>): Item | Uint8Array | undefined | Unknown;
}

export interface LentRanges {
  /** Without `takeValue`, there are only keys. */
  takeRange<Key, Item>(
    range: CheckedRange,
    takeKey: Take<Key>,
    takeValue?: Take<Item>,
  ): TakenRange<Key, Item>;
}

/** What a query reads in place, of the present state or of a held one. */
export interface LentReads extends LentRanges {
  /** The result of `keyAt` has to be valid only until its next call. */
  takeValues<Item>(
    count: number,
    keyAt: (index: number) => Uint8Array,
    take: Take<Item>,
  ): (Item | Uint8Array | undefined)[];
  /** Lets the ordered index follow the log by a step, unless `range` can do without. Until it returns true, a range may block for long. */
  advanceOrder(range?: CheckedRange): boolean;
  /**
   * Takes steps until one has a result, and lets the event loop run between slices of them. They all see the state of this call.
   * `begin` is called again if they have to start over. No promise if the first slice suffices.
   */
  readInSlices<Result>(
    begin: (ranges: LentRanges) => () => Result | undefined,
    signal?: AbortSignal,
  ): Awaitable<Result>;
}

export interface LocalStore extends LocalReader<never>, LentReads {
  /** Grows with every write and every rollback. */
  readonly stamp: number;
  /** The table that its writes wait for. The handle or the owner that keeps one sets it. */
  reservations?: Reservations | undefined;
  /**
   * {@link readEntry} for a key that is rarely written. It keeps the array, and may return the same object while the key is
   * unchanged. Returns `'unknown'` if the key expires, or if other threads may write.
   */
  steadyEntry(key: Uint8Array): Entry | undefined | 'unknown';
  /** {@link readEntry} among the system keys of all names; see `systemKey`. */
  readSystemEntry(key: Uint8Array): Entry | undefined;
  /** For long work, before each of its writes: lets compaction free space in slices, so that the write need not. Never rejects. */
  waitForRoom(): Promise<void> | undefined;
  /** Of the present state. */
  snapshot(): HeldSnapshot;
  /**
   * Applies all of some well-formed commands or none, as one atomic unit, and resolves with `result` when they have the durability.
   * Returns `undefined` if it has written nothing, as when a key is reserved; the store's `commit` then gives the proper result or
   * error. Throws what that rejects with. It keeps none of the values, whose bytes may be reused at once.
   * A layer over a handle calls `commitLocally` instead.
   */
  commit<Result = void>(
    commands: readonly SingleCommand[],
    durability: Durability | undefined,
    basis?: CommitBasis,
    result?: Result,
  ): Promise<Result> | undefined;
  /**
   * {@link commit} for a layer that needs the result. The batch must be valid, and may have system keys. It depends on
   * `conditions` unless the store still has `stamp`. Returns `undefined` if it was refused. The caller asks `reservations` first.
   */
  commitBatch(
    batch: CommitBatch,
    durability: Durability | undefined,
    stamp: number,
    conditions: () => readonly KeyCondition[],
  ): AppliedBatch | undefined;
}

export interface AppliedBatch {
  readonly commit: Commit;
  /** The stamp right after it, before any write of another thread. */
  readonly stamp: number;
  /** Resolves with `commit` when it has the durability. */
  readonly whenDone: Promise<Commit>;
}

export interface TakenRange<Key, Item> {
  readonly keys: Key[];
  readonly values: (Item | Uint8Array)[];
}

/** What the commands of a commit depend on. */
export interface CommitBasis {
  /** The stamp before the first read; `NaN` if a read may be outdated without a write, as by expiry. */
  readonly stamp: number;
  /** The versions that were read. They are asked for only if the stamp has changed. Without them, that refuses the commit. */
  readonly reads: { readonly conditions?: readonly VersionCondition[] } | undefined;
  /** Default: that of the calling code. */
  readonly context?: WriteContext | undefined;
  /** See `CommitOptions`. */
  readonly freesRoom?: boolean | undefined;
}
