/**
 * The changes of an engine as watches and the commit log return them. `At` is the type of positions in the commit order:
 * numbers for an engine.
 */
import type { BytesLike } from '../input/key-bytes.ts';

interface ChangeOfKey {
  /** Position in the commit order; pass it as `since` to continue after this change. */
  readonly sequence: number;
  /** Owned by the caller, as the value is. */
  readonly key: Uint8Array;
  readonly version: number;
  /** Milliseconds since the epoch, from the command. */
  readonly timestamp: number;
  /** Present if the key is a system key, which only a commit log returns that was asked for them. */
  readonly system?: true;
}

export interface SetChange extends ChangeOfKey {
  readonly type: 'set';
  readonly value: Uint8Array;
  /** Present if the entry has an expiry time; milliseconds since the epoch. Expiry itself makes no change. */
  readonly expiresAt?: number;
}

export interface DeleteChange extends ChangeOfKey {
  readonly type: 'delete';
}

/** An entry has reached its expiry time. Nothing is written then, and only a watch with `expiry` reports it. */
export interface ExpireChange<At = number> {
  readonly type: 'expire';
  /** The position of the watch at that point; several changes may have the same. */
  readonly sequence: At;
  /** Owned by the caller. */
  readonly key: Uint8Array;
  /** The version of the entry that has expired. */
  readonly version: number;
  /** Its expiry time, in milliseconds since the epoch. */
  readonly timestamp: number;
}

/** One applied write. Writes that were ignored or in conflict make no change. */
export type Change<At = number> = ChangeAt<SetChange, At> | ChangeAt<DeleteChange, At>;

type ChangeAt<Item extends ChangeOfKey, At> = [At] extends [number]
  ? Item
  : Omit<Item, 'sequence'> & { readonly sequence: At };

/** A change, and whether it is the last requested one of its batch. A single write is a batch of its own. */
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
  /** The position after which to begin: the `sequence` of a change, or a `position`. Now by default. */
  readonly since?: At | undefined;
  /** Aborting it ends the iteration, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Whether waiting for a change keeps the thread alive; true by default. */
  readonly persistent?: boolean | undefined;
}

export interface ExpiryWatchOptions<At = number> extends WatchOptions<At> {
  /** Whether entries that expire are reported too. The watch then scans its keys first, and keeps those that expire in memory. */
  readonly expiry: boolean | undefined;
}

export interface CommitLogOptions extends ChangeFilter {
  /** The first sequence to return; the oldest available one by default. */
  readonly from?: number | undefined;
  /** The maximum number of changes. */
  readonly limit?: number | undefined;
  /** Whether the changes of system keys are there too, marked, for a replica that needs all of them. */
  readonly system?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Changes in commit order, each once and without a gap. Only durable changes are returned, so no crash undoes
 * them. A stream can be iterated once, and holds only a position in the log. It ends without an error when the
 * engine is closed, and at `return()`. It ends with an error: `ENGINE_SEQUENCE_COMPACTED` if compaction has
 * removed the next change, the reason of an aborted signal, and `STORAGE_CORRUPT` or `STORAGE_IO` if the log
 * cannot be read.
 */
export interface ChangeStream<Item, At = number> extends AsyncDisposable {
  /** Resolves with the next change, in the order of the calls. */
  next(): Promise<IteratorResult<Item, undefined>>;
  /** Ends the stream; pending calls of {@link next} resolve with no change. Idempotent. */
  return(): Promise<IteratorReturnResult<undefined>>;
  [Symbol.asyncIterator](): ChangeStream<Item, At>;
  /**
   * The same changes in arrays: each has at least one change, and all that were read together. A batch is never
   * split between two arrays.
   */
  batches(): AsyncIterableIterator<readonly Item[], undefined>;
  /** Every requested change up to this sequence was returned: pass it as `since` to continue later. */
  readonly position: At;
}

/** A stream that waits for more changes when it has reached the end of the log. */
export type Watch = ChangeStream<Change>;

/** A watch that also reports entries that expire. */
export type ExpiryWatch<At = number> = ChangeStream<Change<At> | ExpireChange<At>, At>;

/** The log of an engine, from the oldest change that compaction has left. */
export interface CommitLog {
  /** Reads the changes from a sequence on, up to the last durable one. */
  read(options?: CommitLogOptions): ChangeStream<CommittedChange>;
  /** For stores that are made of several: what {@link read} and a watch read from, without waiting. */
  source(options: SourceOptions): ChangeSource<CommittedChange>;
  /** The lowest sequence that can be read from: every change from here on is available. */
  readonly oldestSequence: number;
  /** The last durable sequence; later changes cannot be read yet. */
  readonly durableSequence: number;
}

/** What a stream reads from: the log of an engine, or those of several as one. It never waits. */
export interface ChangeSource<Item, At = number> {
  /**
   * The next durable changes, in order, with whole batches only; none at the end, and where the next part of the log has no
   * requested change.
   */
  read(): readonly Item[];
  /** Every requested change up to here was read. */
  readonly position: At;
  /** Whether the last {@link read} reached the end of what is durable. */
  readonly isAtEnd: boolean;
  /** False once nothing may be returned any more. */
  readonly isOpen: boolean;
  /** A counter; if it is unchanged, there was nothing new in between. */
  readonly news: number;
  /** Calls `wake` when there may be more to read; the result stops that. */
  listen(wake: () => void): () => void;
  /** After how many milliseconds there may be more to read although `wake` is not called. */
  idleMs?(): number | undefined;
  /** Called when its stream has ended. */
  end?(): void;
}

export interface SourceOptions extends ChangeFilter {
  /** The position after which to begin. */
  readonly since: number;
  /** Changes of system keys that begin with this are there too, marked; `systemKey` of `@htkv/state` makes such keys. */
  readonly system?: BytesLike | undefined;
}
