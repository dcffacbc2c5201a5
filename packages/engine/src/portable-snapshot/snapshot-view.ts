/**
 * The contents of a portable snapshot: all records at one sequence of the commit order. Nothing is copied;
 * records are read on demand, while other threads write.
 */
import type { RecordSource, SnapshotPosition, SnapshotRecord } from '@htkv/state';
import type { KeyReads, LogStore, StoredEntry } from '@htkv/storage';

import { storedRecords } from './stored-records.ts';

export interface SnapshotView extends RecordSource {
  readonly position: SnapshotPosition;
  systemRecords(): Iterable<SnapshotRecord>;
  /** The record of a system key; undefined if there is none, or it is a tombstone. */
  systemEntry(key: Uint8Array): StoredEntry | undefined;
  hasValuesOutside(): boolean;
  /** Releases the store's snapshot. Idempotent. */
  release(): void;
}

/**
 * The current state; `now` is the engine's time. `requireOpen` throws once the store must not be read any more.
 * Reading the records throws that, what reading throws, `STORAGE_BUSY`, and `STORAGE_SNAPSHOT_REVOKED` if any
 * of them was rolled back since. O(1). Throws `STORAGE_BUSY`.
 */
export function viewNow(store: LogStore, now: number, requireOpen: () => void): SnapshotView {
  const snapshot = store.snapshot(now);
  const position: SnapshotPosition = {
    lastSequence: snapshot.sequence,
    latestVersion: snapshot.highestVersion,
    takenAt: now,
  };
  /**
   * Checks for a rollback after a read, which may not notice one: the rollback may have removed every key
   * whose read would throw.
   */
  const checked = <Keys>(keys: Keys): Keys => {
    snapshot.requireWhole();
    return keys;
  };
  const recordsOf = (
    keys: KeyReads,
    read: (key: Uint8Array) => StoredEntry | undefined,
  ): Iterable<SnapshotRecord> =>
    storedRecords(
      {
        allKeys: () => checked(keys.allKeys()),
        collectKeys: (range, reverse, limit) => checked(keys.collectKeys(range, reverse, limit)),
      },
      (key) => {
        requireOpen();
        return read(key);
      },
    );
  const systemEntry = (key: Uint8Array): StoredEntry | undefined =>
    checked(store.system.view.entry(key, snapshot.sequence));
  return {
    position,
    latestVersion: () => position.latestVersion,
    records: () => recordsOf(store, (key) => snapshot.entry(key)),
    // The store's snapshot also keeps the records of system keys.
    systemRecords: () => recordsOf(store.system, systemEntry),
    systemEntry: (key) => {
      const entry = systemEntry(key);
      return entry?.deleted === true ? undefined : entry;
    },
    hasValuesOutside: () => store.stats().hasValuesOutside,
    release: () => snapshot.release(),
  };
}
