/**
 * Proves that an ordered index that is not loaded yet, or lags behind the log, misses nothing that compaction
 * does meanwhile.
 */
import { utf8 } from '@htkv/base';
import type { LogStore, RecordWrite } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { EVERYTHING } from '../index/ordered/key-tree/tree-trial.ts';
import { SharedStoreTemplate } from '../threads/shared-store.ts';
import { openTrialStore } from '../trial-store.ts';

function open(fileSystem: MemoryFileSystem): LogStore {
  return openTrialStore({
    fileSystem,
    maxSegmentSize: 2 ** 16,
    compaction: { garbageRatio: 0.5, tombstoneGraceMs: 0 },
  });
}

/** Records of 64 bytes each, for every `step`-th of 300 keys. */
function write(store: LogStore, type: RecordWrite['type'], prefix: string, step = 1): void {
  for (let index = 0; index < 300; index += step) {
    store.apply([
      { type, key: utf8(`${prefix}${index}`), value: new Uint8Array(8), version: 1, timestamp: 0 },
    ]);
  }
}

function compact(store: LogStore, isForced: boolean, isWhole = false): void {
  for (const pass = store.compactor.begin(isForced, { isWhole }); pass.step(););
}

function listed(store: LogStore): number {
  return store.collectKeys(EVERYTHING, false, 1000, Infinity).length;
}

test('keys that are dropped before the first range are not listed from the saved ordered index', () => {
  const fileSystem = new MemoryFileSystem();
  const first = open(fileSystem);
  write(first, 'set', 'old');
  write(first, 'set', 'stay');
  listed(first);
  for (const run = first.beginCheckpoint(); !run.step(););
  write(first, 'delete', 'old');
  first.close();
  const store = open(fileSystem);
  expect(store.report.checkpointKeys).toBe(600);
  compact(store, true, true);
  expect([store.stats().compaction.keysDropped, listed(store)]).toEqual([300, 300]);
});

test('a key that is set again is listed, though a copy of another key has the address of its tombstone by now', () => {
  const options = { memoryBudget: 2 ** 23, compaction: { garbageRatio: 0.9, tombstoneGraceMs: 1 } };
  const shared = new SharedStoreTemplate(options, (opener) => {
    write(opener, 'delete', 'back');
    write(opener, 'set', 'stay');
    write(opener, 'set', 'stay', 3);
    while (!opener.advanceOrder());
    write(opener, 'set', 'back');
    opener.commit(true);
  });
  // A thread that has just attached takes the lowest free slots: the first pass frees them, and the second
  // fills them with copies.
  const { store } = shared.copy().join();
  compact(store, false);
  compact(store, true);
  expect(listed(store)).toBe(600);
});
