/** Proves that no error leaves the handler of an event, and that a store whose lock is held keeps its directory. */
import { InvariantError } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { afterEach, expect, test, vi } from 'vitest';

import { ControlMemory, Word } from '../../src/threads/shared-memory.ts';
import { StoreLock } from '../../src/threads/store-lock.ts';
import { SteppedCommitRunner } from '../commit/stepped-commit-runner.ts';
import { openTrialStore } from '../trial-store.ts';

const busy = Object.assign(new Error('another thread has the lock'), { code: 'STORAGE_BUSY' });

afterEach(() => void vi.restoreAllMocks());

function withRunner(): { store: LogStore; disk: MemoryFileSystem; onDone: () => void; words: Int32Array } {
  const disk = new MemoryFileSystem();
  let onDone!: () => void;
  let words!: Int32Array;
  const store = openTrialStore({
    fileSystem: disk,
    startCommitRunner: (memory, given) => {
      onDone = given;
      ({ words } = new ControlMemory(memory.control, 1));
      return new SteppedCommitRunner(disk, memory, given);
    },
  });
  store.expectCommits();
  return { store, disk, onDone, words };
}

function failLock(error: Error): void {
  vi.spyOn(StoreLock.prototype, 'acquire').mockImplementation(() => {
    throw error;
  });
}

test.for([
  ['a lock that stays held', busy, undefined],
  ['a failed assertion', new InvariantError('one is one'), 'STORAGE_POISONED'],
] as const)('the message of the commit thread meets %s', ([, error, poison]) => {
  const { store, onDone } = withRunner();
  failLock(error);
  onDone();
  vi.restoreAllMocks();
  expect(store.poison?.code).toBe(poison);
  store.close();
});

test('closing that has given up on the writer lock keeps the directory until the holder releases it', async () => {
  const { store, disk, words } = withRunner();
  words[Word.lock] = 2;
  failLock(busy);
  expect(() => store.close()).toThrow(busy);
  expect(disk.lockCount).toBe(1);
  words[Word.lock] = 0;
  await expect.poll(() => disk.lockCount).toBe(0);
  expect(disk.openFileCount).toBe(0);
});
