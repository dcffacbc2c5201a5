/** Copies everything in a store, tombstones included, into the state machine's in-memory form. */
import { errorCode, KvState } from '@htkv/state';
import type { LogStore } from '@htkv/storage';

import { viewNow } from './snapshot-view.ts';

/**
 * The copy is consistent even while other threads write. O(store). Throws what reading throws, and
 * `STORAGE_BUSY`.
 */
export function copyState(store: LogStore, now: number): KvState {
  for (;;) {
    const view = viewNow(store, now, () => undefined);
    try {
      const state = new KvState();
      for (const [key, record] of view.records()) state.insertSnapshot(key, record);
      for (const [key, record] of view.systemRecords()) state.insertSnapshot(key, record, true);
      return state;
    } catch (error) {
      // Another thread ran out of disk space, and writes in the copy were rolled back. Copy the current state
      // instead.
      if (errorCode(error) !== 'STORAGE_SNAPSHOT_REVOKED') throw error;
    } finally {
      view.release();
    }
  }
}
