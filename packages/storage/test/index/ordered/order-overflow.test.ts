/**
 * Proves that an ordered index whose memory is full still lists every key: from a spill file within its budget, and from
 * more memory where it cannot write one; that it can always be saved; and that the one state in which ranges fail, shared
 * memory on a full device, ends by itself.
 */
import { CodedError, compareBytes } from '@htkv/base';
import { toHex } from '@htkv/base/internal';
import type { LogStore, RecordWrite } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test, vi } from 'vitest';

import { KeySet } from '../../../src/index/ordered/key-set.ts';
import { SharedStoreTemplate } from '../../threads/shared-store.ts';
import { DIRECTORY, openTrialStore, type TrialOptions } from '../../trial-store.ts';
import { EVERYTHING } from './key-tree/tree-trial.ts';

const BUDGET = 2 ** 18;
const random = new SeededRandom('overflow');
/** Three times the budget. */
const KEYS = Array.from({ length: 2000 }, () => random.bytes(400));
const SORTED = KEYS.toSorted(compareBytes).map((key) => nameOf(key));

const OPTIONS = {
  maxSegmentSize: 2 ** 18,
  indexBytesMax: 2 ** 18,
  orderedBytesMax: BUDGET,
  compaction: { garbageRatio: 0.1, tombstoneGraceMs: 0 },
};

function open(options: TrialOptions): LogStore {
  return openTrialStore({ ...OPTIONS, ...options });
}

function write(store: LogStore, type: RecordWrite['type'], keys: readonly Uint8Array[]): void {
  for (const key of keys) store.apply([{ type, key, value: new Uint8Array(), version: 1, timestamp: 0 }]);
  store.commit(true);
}

function listed(store: LogStore, since = Infinity): string[] {
  const keys: Uint8Array[] = [];
  for (let before = -1; before < keys.length;) {
    before = keys.length;
    keys.push(
      ...store.collectKeys({ ...EVERYTHING, lower: keys.at(-1), lowerInclusive: false }, false, 50, since),
    );
  }
  return keys.map((key) => nameOf(key));
}

function nameOf(key: Uint8Array): string {
  return toHex(key.subarray(0, 4));
}

function checkpointFiles(fileSystem: MemoryFileSystem): number {
  return fileSystem.list(DIRECTORY).filter((name) => name.startsWith('checkpoint')).length;
}

/** A store whose ordered index is full: commits follow the log after a range, and leave the remedy to the next one. */
function full(fileSystem: TrialOptions['fileSystem']): LogStore {
  const store = open({ fileSystem });
  const gone = Array.from({ length: 20 }, (_, index) => new Uint8Array(100).fill(index));
  write(store, 'delete', gone);
  listed(store);
  for (let from = 0; from < KEYS.length; from += 200) write(store, 'set', KEYS.slice(from, from + 200));
  expect(store.stats().orderedBytes).toBeGreaterThan(BUDGET - 2048);
  return store;
}

test.for(['closing', 'a checkpoint', 'the opening after a crash'] as const)(
  'ranges stay within the budget by a spill file, which %s removes',
  (end) => {
    let fileSystem = new MemoryFileSystem();
    const store = full(fileSystem);
    expect(listed(store)).toEqual(SORTED);
    expect(store.stats().orderedBytes).toBeLessThanOrEqual(BUDGET);
    expect(checkpointFiles(fileSystem)).toBe(1);
    if (end === 'closing') store.close();
    else if (end === 'a checkpoint') for (const run = store.beginCheckpoint(); !run.step(););
    else open({ fileSystem: (fileSystem = fileSystem.killed()) });
    expect(checkpointFiles(fileSystem)).toBe(end === 'a checkpoint' ? 2 : 0);
  },
);

test('a full index is saved with the keys that were deleted last', () => {
  const fileSystem = new MemoryFileSystem();
  for (const run = full(fileSystem).beginCheckpoint(); !run.step(););
  expect(checkpointFiles(fileSystem)).toBe(2);
  const opened = open({ fileSystem: fileSystem.killed() });
  expect([listed(opened), listed(opened, 0).length]).toEqual([SORTED, KEYS.length + 20]);
});

test('a key that compaction drops while the index is spilled does not come back', () => {
  const fileSystem = new MemoryFileSystem();
  const store = full(fileSystem);
  while (checkpointFiles(fileSystem) === 0) store.advanceOrder();
  // These steps write the live keys and the deleted ones.
  for (let step = 0; step < 2; step += 1) store.advanceOrder();
  for (const pass = store.compactor.begin(true, { isWhole: true }); pass.step(););
  expect(listed(store, 0)).toEqual(SORTED);
});

test('settling is not done while a spill that it has begun is unfinished', () => {
  const fileSystem = new MemoryFileSystem();
  const store = open({ fileSystem });
  write(store, 'set', KEYS);
  while (!store.advanceOrder());
  for (const run = store.beginCheckpoint(); !run.step(););
  // These belong into many blocks of the saved index, which one step of settling loads together.
  const added = KEYS.filter((_, index) => index % 100 === 0).map((key) => key.subarray(0, 8));
  write(store, 'set', added);
  while (!store.advanceOrder());
  expect(checkpointFiles(fileSystem)).toBe(2);
  while (!store.advanceOrder(true));
  expect([checkpointFiles(fileSystem), store.advanceOrder()]).toEqual([3, true]);
});

test('a read-only store writes nothing, and takes more memory', () => {
  const written = new MemoryFileSystem();
  full(written);
  const fileSystem = written.killed();
  const store = open({ fileSystem, readOnly: true });
  expect([listed(store), checkpointFiles(fileSystem)]).toEqual([SORTED, 0]);
});

test.for([
  { kinds: ['create'], code: 'ENOSPC' },
  { kinds: ['write'], code: 'ENOSPC' },
  { kinds: ['open'], code: 'EMFILE' },
  { kinds: ['read'], code: 'EIO' },
] as const)('so does a store whose spill file fails at $kinds with $code', (fault) => {
  const fileSystem = new MemoryFileSystem();
  const disk = new FaultyFileSystem(fileSystem);
  const store = full(disk);
  disk.plan({ ...fault, at: 1, isSticky: true, path: (path) => path.includes('checkpoint') });
  expect([listed(store), checkpointFiles(fileSystem)]).toEqual([SORTED, 0]);
});

test('memory that threads share cannot grow: ranges fail while the device is full, and only so long', () => {
  const shared = new SharedStoreTemplate(OPTIONS, (opener) => write(opener, 'set', KEYS)).copy();
  const disk = new FaultyFileSystem(shared.disk);
  const { store } = shared.join({ fileSystem: disk });
  disk.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', isSticky: true });
  expect(() => listed(store)).toThrow(expect.objectContaining({ code: 'STORAGE_ORDER_FULL' }));
  disk.heal();
  expect([listed(store), listed(shared.join().store)]).toEqual([SORTED, SORTED]);
});

test('a spill that begins after the last write is completed in the background', () => {
  const fileSystem = new MemoryFileSystem();
  const store = open({ fileSystem });
  write(store, 'set', KEYS.slice(0, 20));
  listed(store);
  using settle = vi.spyOn(KeySet.prototype, 'settle');
  settle.mockImplementationOnce(() => {
    throw new CodedError('STORAGE_ORDER_FULL', 'settling has run out of memory');
  });
  expect([store.advanceOrder(true), checkpointFiles(fileSystem)]).toEqual([false, 1]);
  while (!store.advanceOrder(true));
  expect(listed(store)).toHaveLength(20);
});
