/**
 * Proves that a full device concerns all threads of a store: once one thread hits it, the writes of all are
 * refused, and any of them may delete, free space by compaction, and find that there is space again.
 */
import { errorCode, utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { expect, test } from 'vitest';

import { DIRECTORY } from '../trial-store.ts';
import { SharedStoreTemplate } from '../threads/shared-store.ts';

const BALLAST_BYTES = 20_000;

const template = new SharedStoreTemplate({ ballastBytes: BALLAST_BYTES }, (store) => {
  for (let index = 0; index < 30; index += 1) set(store, `key ${index % 10}`);
  store.commit(true);
});

function set(store: LogStore, name: string): string {
  const version = store.progress.lastSequence + 1;
  try {
    store.apply([{ type: 'set', key: utf8(name), value: new Uint8Array(700), version, timestamp: 0 }]);
    store.commit(true);
    return 'applied';
  } catch (error) {
    return errorCode(error) ?? String(error);
  }
}

function remove(store: LogStore, name: string): void {
  store.apply([{ type: 'delete', key: utf8(name), version: store.progress.lastSequence + 1, timestamp: 0 }]);
  store.commit(true);
}

/** A store with two threads in it, on a device that one of them has found full. */
function fullStore(): {
  readonly disk: { capacity: number; usedBytes: number; list(path: string): string[] };
  readonly threads: [LogStore, LogStore];
} {
  const shared = template.copy();
  const threads: [LogStore, LogStore] = [shared.join().store, shared.join().store];
  const { disk } = shared;
  disk.capacity = disk.usedBytes;
  expect(set(threads[0], 'new')).toBe('STORAGE_NO_SPACE');
  return { disk, threads };
}

test('once one thread finds the device full, all refuse writes without trying', () => {
  const { disk, threads } = fullStore();
  const segments = disk.list(DIRECTORY);
  for (const store of threads) {
    expect(store.space.isOut).toBe(true);
    expect(set(store, 'new')).toBe('STORAGE_NO_SPACE');
    expect(store.stats().readOnlyReason).toBe('noSpace');
    expect(store.read(utf8('key 3'))?.value).toHaveLength(700);
    expect(store.read(utf8('new'))).toBeUndefined();
  }
  expect(disk.list(DIRECTORY)).toEqual(segments);
});

test('another thread than the one that hit the full device finds space again, for all', () => {
  const { disk, threads } = fullStore();
  disk.capacity = Infinity;
  expect(threads[1].withLock(() => threads[1].space.regain())).toBe('whole');
  expect(threads.map((store) => set(store, 'new'))).toEqual(['applied', 'applied']);
});

test('any thread may delete, and free space with what the ballast releases', () => {
  const { disk, threads } = fullStore();
  const [one, other] = threads;
  remove(other, 'key 1');
  expect(one.stats().space.ballastBytes).toBeLessThan(BALLAST_BYTES);
  expect(set(one, 'new')).toBe('STORAGE_NO_SPACE');
  expect(other.withLock(() => other.compactor.canFree && other.space.release())).toBe(true);
  expect(disk.list(DIRECTORY)).not.toContain('BALLAST');
  const pass = one.compactor.begin(true);
  while (pass.step());
  expect(pass.report.segmentsRemoved).toBeGreaterThan(2);
  while (other.withLock(() => other.space.regain()) === 'more');
  expect(threads.map((store) => store.stats().readOnlyReason)).toEqual([undefined, undefined]);
  expect(one.stats().space.ballastBytes).toBe(BALLAST_BYTES);
  expect(set(one, 'new')).toBe('applied');
  expect(other.read(utf8('key 1'))?.deleted).toBe(true);
});

test('all of them may delete, one entry after the other, and what that takes is freed on the way', () => {
  const { disk, threads } = fullStore();
  for (let index = 0; index < 10; index += 1) remove(threads[index % 2]!, `key ${index}`);
  expect(threads[0].liveKeys(0)).toBe(0);
  expect(disk.usedBytes).toBeLessThanOrEqual(disk.capacity);
  expect(set(threads[1], 'new')).toBe('applied');
});
