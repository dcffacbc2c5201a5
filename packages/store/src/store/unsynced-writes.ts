/** Keeps a caller from learning of a durable write before it is on disk. A read takes effect at once, and only its result waits. */
import { whenReady, type Awaitable } from '../base/awaitable.ts';
import { nextAttempt } from '../base/failure.ts';
import type { CheckedRange } from '../input/range.ts';

/** The writes that an engine in this thread shows while their callers wait for the disk. */
export interface UnsyncedWrites {
  readonly isPending: boolean;
  /** How often a full device has taken writes back. */
  readonly rollbacks: number;
  /** Whether the newest record of a user's key, which may be a tombstone, is not on disk. Ask only while {@link isPending}. */
  concerns(key: Uint8Array): boolean;
  /** {@link concerns} for any key of a range. It is true if the writes are too many to search. */
  concernsRange(keys: CheckedRange['keys']): boolean;
  /** Resolves when the pending writes have ended, with their error if they have failed. Undefined if there are none. */
  wait(): Promise<Error | undefined> | undefined;
}

interface UnsyncedSource {
  /** Undefined unless this thread owns a directory. It may come to own one during a read. */
  unsynced(): UnsyncedWrites | undefined;
}

/** The result of `read`, once what it has seen is on disk. It is called again after a rollback. `keys` are all that it reads, if known. */
export function readDurably<Result>(
  source: UnsyncedSource,
  read: () => Awaitable<Result>,
  keys?: CheckedRange['keys'],
  attempt = 1,
): Awaitable<Result> {
  const rollbacks = source.unsynced()?.rollbacks ?? 0;
  return whenReady(read(), (result) => {
    const unsynced = source.unsynced();
    if (unsynced === undefined) return result;
    const isConcerned = unsynced.isPending && (keys === undefined || unsynced.concernsRange(keys));
    return whenReady(isConcerned ? unsynced.wait() : undefined, () =>
      unsynced.rollbacks === rollbacks ? result : readDurably(source, read, keys, nextAttempt(attempt)),
    );
  });
}

/** Throws `error`, which follows from what a write has just read, once that is on disk. If it never gets there, its failure is thrown. */
export function refuseDurably(source: UnsyncedSource, error: unknown): Promise<never> {
  const waiting = source.unsynced()?.wait();
  if (waiting === undefined) throw error;
  return waiting.then((failure) => {
    throw failure ?? error;
  });
}
