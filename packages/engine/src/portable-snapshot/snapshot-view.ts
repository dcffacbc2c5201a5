/**
 * The contents of a portable snapshot: all records at one sequence of the commit order. Nothing is copied;
 * records are read on demand, while other threads write.
 */
import { CodedError, type RecordSource, type SnapshotPosition, type SnapshotRecord } from '@htkv/state';
import {
  StoreCensus,
  type KeyReads,
  type LogStore,
  type StoredEntry,
  type StoreSnapshot,
} from '@htkv/storage/internal';

import { snapshotDisposed } from '../base/failure.ts';
import { withSkipHint, type SkipList } from './skipped-keys.ts';
import { storedRecords } from './stored-records.ts';

export interface SnapshotView extends RecordSource {
  readonly position: SnapshotPosition;
  /** Of the latest call of `records`, in keys. */
  readonly progress: { readonly done: number; readonly total: number };
  /** Damaged and missing keys go to `skips`; without it, they throw. */
  records(skips?: SkipList): Iterable<SnapshotRecord>;
  systemRecords(skips?: SkipList): Iterable<SnapshotRecord>;
  /** The record of a system key; undefined if there is none, or it is a tombstone. */
  systemEntry(key: Uint8Array): StoredEntry | undefined;
  hasValuesOutside(): boolean;
  /** Releases the store's snapshot. Idempotent. */
  release(): void;
}

/**
 * The current state; `now` is the engine's time. `requireOpen` throws once the store must not be read any more.
 * Reading the records throws that, what reading throws, `STORAGE_BUSY`, and `STORAGE_SNAPSHOT_REVOKED` if any
 * of them was rolled back since. O(keys with an expiry time). Throws `STORAGE_BUSY`.
 */
export function viewNow(store: LogStore, now: number, requireOpen: () => void): SnapshotView {
  const census = new StoreCensus(store);
  const { maxLogSize } = census;
  const [userCount, systemCount, snapshot] = store.withLock(
    () => [census.count(now, undefined), census.count(now, true), store.snapshot(now)] as const,
  );
  const position: SnapshotPosition = {
    lastSequence: snapshot.sequence,
    latestVersion: snapshot.highestVersion,
    takenAt: now,
    ...(maxLogSize !== undefined && { maxLogSize }),
  };
  /**
   * Checks for a rollback after a read, which may not notice one: the rollback may have removed every key
   * whose read would throw.
   */
  const checked = <Keys>(keys: Keys): Keys => {
    snapshot.requireWhole();
    return keys;
  };
  /** A replica releases its snapshots when its time is set back. */
  const held = (): StoreSnapshot => {
    if (snapshot.isReleased) throw snapshotDisposed();
    return snapshot;
  };
  const systemEntry = (key: Uint8Array): StoredEntry | undefined =>
    checked(store.system.view.entry(key, held().sequence));
  const progress = { done: 0, total: userCount.stored };
  function* recordsOf(
    system: true | undefined,
    skips: SkipList | undefined,
  ): Generator<SnapshotRecord, void, undefined> {
    const { uncertainUpToVersion } = store.report;
    if (uncertainUpToVersion !== undefined && system !== true) {
      if (skips === undefined)
        throw keysMissing(census.directory, 'writes were lost, and the affected keys are unknown');
      skips.addNumber('uncertainUpToVersion', uncertainUpToVersion);
    }
    const keys: KeyReads = system === true ? store.system : store;
    const expected = system === true ? systemCount : userCount;
    if (system !== true) progress.done = 0;
    const missing = yield* storedRecords(
      {
        allKeys: () => checked(keys.allKeys()),
        collectKeys: (...query) => checked(keys.collectKeys(...query)),
        read: (key) => {
          requireOpen();
          return system === true ? systemEntry(key) : held().entry(key);
        },
        head: (key) => (system === true ? store.system.view : store.view).head(key, held().sequence),
        isDeleted: (key) => census.isDeleted(key, system),
        expected,
        takenAt: now,
        progress: system === true ? undefined : progress,
      },
      skips && ((key) => skips.add(key, system)),
    );
    held();
    if (missing === 0) return;
    const what = `${expected.live} ${system === true ? 'system keys' : 'keys'}`;
    // If the ordered index is at fault, the next snapshot is whole.
    census.discardOrder({ expected: `${what} in order`, actual: `${expected.live - missing}` });
    if (skips === undefined) throw keysMissing(census.directory, `${missing} of its ${what} were not found`);
    skips.addNumber('unnamed', missing);
  }
  return {
    position,
    progress,
    latestVersion: () => position.latestVersion,
    records: (skips) => recordsOf(undefined, skips),
    // The store's snapshot also keeps the records of system keys.
    systemRecords: (skips) => recordsOf(true, skips),
    systemEntry: (key) => {
      const entry = systemEntry(key);
      return entry?.deleted === true ? undefined : entry;
    },
    hasValuesOutside: () => store.stats().hasValuesOutside,
    release: () => snapshot.release(),
  };
}

function keysMissing(path: string, loss: string): CodedError {
  const message = `the store in ${path} is damaged: ${loss}`;
  return withSkipHint(new CodedError('STORAGE_CORRUPT', message, { details: { path } }));
}
