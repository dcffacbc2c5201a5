/**
 * The state of an engine at one point of its commit order, until it is disposed. Taking a snapshot copies
 * nothing; while it is open, the versions that it shows keep their space on disk. An entry that expires after
 * the snapshot was taken stays in it.
 *
 * Reads throw `ENGINE_SNAPSHOT_DISPOSED` once it is disposed, `ENGINE_CLOSED` once the engine is closed, and
 * `STORAGE_SNAPSHOT_REVOKED` if writes that it shows were rolled back since, because the disk was full.
 */
import { ArgumentTypeError } from '@htkv/state/internal';
import type { StoreSnapshot } from '@htkv/storage/internal';
import type { KvSnapshot } from '@htkv/store';
import { isPromise } from '@htkv/store/internal';

import { EntrySource, type ReadContext } from './entry-source.ts';
import { Reader } from './reader.ts';

export class Snapshot extends Reader implements KvSnapshot {
  readonly #source: EntrySource;
  readonly #stored: StoreSnapshot;
  #size: number | undefined;

  /**
   * Without `leaks` the caller must dispose it: not registering it saves a tenth of a small transaction. With an earlier
   * `time`, it also shows the entries that have expired since, unless they were removed.
   */
  constructor(context: ReadContext, leaks?: LeakedSnapshots, time?: number) {
    context.lifetime.requireOpen();
    const stored = context.keys.snapshot(time ?? context.clock.now());
    const source = new EntrySource(context, stored);
    super(source);
    this.#source = source;
    this.#stored = stored;
    this.#size = stored.liveKeys;
    // Ranges refer to the source, and may outlive this object.
    leaks?.register(source, stored);
  }

  get sequence(): number {
    return this.#stored.sequence;
  }

  get version(): number {
    return this.#stored.highestVersion;
  }

  get timestamp(): number {
    return this.#stored.takenAt;
  }

  get size(): number {
    this.#source.requireValid();
    return (this.#size ??= this.count());
  }

  /**
   * Whether it still shows the current state, given the sequence of the last write. Requires the writer lock.
   * Where entries can expire, it is only current at the very time it was taken. Throws
   * `STORAGE_SNAPSHOT_REVOKED`.
   */
  isLatest(lastSequence: number): boolean {
    this.#stored.requireWhole();
    if (this.sequence !== lastSequence) return false;
    return this.#stored.liveKeys !== undefined || this.timestamp === this.#source.context.clock.now();
  }

  /** The version of `key` if it is present; its value is not read. */
  versionOf(key: Uint8Array): number | undefined {
    this.#source.requireOpen();
    return this.#source.liveHeader(key)?.version;
  }

  /** Releases the snapshot; compaction may then remove what only it could see. Idempotent. */
  [Symbol.dispose](): void {
    this.#stored.release();
  }
}

/**
 * Calls `read` with `view` and disposes it. Throws a `TypeError` if `read` returns a promise, since its later
 * reads would find the snapshot disposed.
 */
export function readWith<Result>(view: KvSnapshot, read: (view: KvSnapshot) => Result): Result {
  // The oldest supported Node does not know `using` declarations.
  let result: Result;
  try {
    result = read(view);
  } finally {
    view[Symbol.dispose]();
  }
  if (!isPromise(result)) return result;
  // The promise will reject at its next read; the caller gets the error here instead.
  result.then(undefined, () => undefined);
  throw new ArgumentTypeError(
    'the callback must not return a promise; use snapshot() for asynchronous reads',
  );
}

/** Releases and counts the snapshots that were garbage collected without being disposed. */
export class LeakedSnapshots {
  count = 0;
  readonly #registry = new FinalizationRegistry<StoreSnapshot>((stored) => {
    if (stored.isReleased) return;
    this.count += 1;
    stored.release();
  });

  register(source: EntrySource, stored: StoreSnapshot): void {
    this.#registry.register(source, stored);
  }
}
