/**
 * The changes of an engine as watches and the commit log return them. `At` is the type of positions in the commit order:
 * numbers for an engine, except in a watch with `expiry`.
 */
import type { BytesLike } from '../input/key-bytes.ts';

interface ChangeOfKey {
  /** Position in the commit order; pass it as `since` to continue after this change. */
  readonly sequence: number;
  /** The caller owns both the key and the value. */
  readonly key: Uint8Array;
  readonly version: number;
  /** Milliseconds since the epoch, from the command. */
  readonly timestamp: number;
  /** Set for a system key. These appear only when the commit log is read with `system`. */
  readonly system?: true;
}

export interface SetChange extends ChangeOfKey {
  readonly type: 'set';
  readonly value: Uint8Array;
  /** The entry's expiry time, if any, in milliseconds since the epoch. Expiry itself is not a write. */
  readonly expiresAt?: number;
}

export interface DeleteChange extends ChangeOfKey {
  readonly type: 'delete';
}

/** Reports that an entry has expired. Expiry writes nothing, so only a watch with `expiry` reports it. */
export interface ExpireChange<At> {
  readonly type: 'expire';
  /** The position of the watch at that point; pass it as `since` to continue after this change. */
  readonly sequence: At;
  /** Owned by the caller. */
  readonly key: Uint8Array;
  /** The version of the entry that has expired. */
  readonly version: number;
  /** Its expiry time, in milliseconds since the epoch. */
  readonly timestamp: number;
}

/** An applied write. Ignored and conflicting writes are not reported. */
export type Change<At = number> = ChangeAt<SetChange, At> | ChangeAt<DeleteChange, At>;

type ChangeAt<Item extends ChangeOfKey, At> = [At] extends [number]
  ? Item
  : Omit<Item, 'sequence'> & { readonly sequence: At };

/**
 * A change from the commit log. `endsBatch` marks the last selected change of a batch; a single write counts
 * as a batch.
 */
export type CommittedChange = Change & { readonly endsBatch: boolean };

/**
 * Selects changes by key: those of one key, or of the keys that satisfy the prefix and all bounds. All changes
 * by default.
 */
export interface ChangeFilter {
  readonly key?: BytesLike | undefined;
  readonly prefix?: BytesLike | undefined;
  readonly gt?: BytesLike | undefined;
  readonly gte?: BytesLike | undefined;
  readonly lt?: BytesLike | undefined;
  readonly lte?: BytesLike | undefined;
}

export interface WatchOptions<At = number> extends ChangeFilter {
  /**
   * Start after this position: a change's `sequence` or a stream's `position`, also as a string. Default: the current position.
   */
  readonly since?: At | undefined;
  /** Aborts the iteration, which then throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Whether waiting for a change keeps the thread alive; true by default. */
  readonly persistent?: boolean | undefined;
}

export interface ExpiryWatchOptions<At = number> extends WatchOptions<At> {
  /**
   * Also report entries that expire. The watch first scans its range, and keeps keys that have an expiry time
   * in memory. Its positions are strings, which also tell which expirations it has reported.
   */
  readonly expiry: boolean | undefined;
}

export interface CommitLogOptions extends ChangeFilter {
  /** The first sequence to return; the oldest available one by default. */
  readonly from?: number | undefined;
  /** The maximum number of changes. */
  readonly limit?: number | undefined;
  /** Include changes to system keys, marked with `system`. Intended for replicas. */
  readonly system?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * A stream of changes in commit order, without duplicates or gaps. It delivers only durable changes, which a
 * crash cannot undo. It can be iterated once, and holds only a position in the log.
 *
 * The stream ends normally on `return()` or when the engine is closed. It throws `ENGINE_SEQUENCE_COMPACTED`
 * if compaction has removed the next change, the signal's reason if it is aborted, and `STORAGE_CORRUPT` or
 * `STORAGE_IO` if the log cannot be read.
 */
export interface ChangeStream<Item, At = number> extends AsyncDisposable {
  /** Resolves with the next change, in the order of the calls. */
  next(): Promise<IteratorResult<Item, undefined>>;
  /** Ends the stream; pending calls of {@link next} resolve with no change. Idempotent. */
  return(): Promise<IteratorReturnResult<undefined>>;
  [Symbol.asyncIterator](): ChangeStream<Item, At>;
  /**
   * Iterates over the changes in non-empty arrays, one for each read of the log. A batch is never split
   * across arrays.
   */
  batches(): AsyncIterableIterator<readonly Item[], undefined>;
  /**
   * The position up to which all selected changes have been delivered. Pass it as `since` to resume. If the
   * engine is in another process, it is `''` until the watch has started; await a read before saving it.
   */
  readonly position: At;
}

/** A stream that waits for more changes when it has reached the end of the log. */
export type Watch = ChangeStream<Change>;

/** A watch that also reports entries that expire. */
export type ExpiryWatch<At> = ChangeStream<Change<At> | ExpireChange<At>, At>;

/** An engine's change history, starting at the oldest change that compaction has not removed. */
export interface CommitLog {
  /** Reads the changes from a sequence on, up to the last durable one. */
  read(options?: CommitLogOptions): ChangeStream<CommittedChange>;
  /**
   * Returns the non-blocking source behind {@link read} and watches. Intended for stores that combine several
   * engines.
   */
  source(options: SourceOptions): ChangeSource<CommittedChange>;
  /** The lowest sequence that can be read from: every change from here on is available. */
  readonly oldestSequence: number;
  /** The last durable sequence; later changes cannot be read yet. */
  readonly durableSequence: number;
}

/** A non-blocking source of changes: one engine's log, or several merged logs. */
export interface ChangeSource<Item, At = number> {
  /**
   * Returns the next durable changes in order, in whole batches. The result is empty at the end of the log,
   * or if the part just read contains no selected change.
   */
  read(): readonly Item[];
  /** The position up to which all matching changes have been read. */
  readonly position: At;
  /** Whether the last {@link read} reached the last durable change. */
  readonly isAtEnd: boolean;
  /** False once the source must not deliver any more changes. */
  readonly isOpen: boolean;
  /** A counter that changes whenever there may be something new to read. */
  readonly news: number;
  /** Calls `wake` when there may be more to read. Returns a function that removes the listener. */
  listen(wake: () => void): () => void;
  /** The number of milliseconds after which to read again, even if `wake` has not been called. */
  idleMs?(): number | undefined;
  /** Called when its stream has ended. */
  end?(): void;
}

export interface SourceOptions extends ChangeFilter {
  /** The position after which to begin. */
  readonly since: number;
  /**
   * Include changes to system keys with this prefix, marked with `system`. Build the prefix with `systemKey`
   * from `@htkv/state`.
   */
  readonly system?: BytesLike | undefined;
}
