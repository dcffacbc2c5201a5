/**
 * Proves that a commit without a commit thread leaves the sync to the system, and that nothing is called
 * durable before that has ended: not after a power cut, not beside a synchronous commit, not when the sync
 * fails, and not when the store was closed meanwhile.
 */
import type { LogStore } from '@htkv/storage';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { CommitJobCell } from '../../src/commit/commit-job.ts';
import type { CommitRunner } from '../../src/commit/commit-runner.ts';
import { ControlMemory } from '../../src/threads/shared-memory.ts';
import { LateSyncs } from '../fs/late-syncs.ts';
import { set } from '../threads/repair-scripts.ts';
import { openTrialStore } from '../trial-store.ts';

/** A thread that never comes up. */
const runner: CommitRunner = {
  isUp: false,
  failure: undefined,
  begin: () => undefined,
  rest: () => undefined,
  wait: () => undefined,
  poll: () => undefined,
  close: () => undefined,
};

interface Trial {
  readonly disk: LateSyncs;
  readonly store: LogStore;
  /** How commits have ended. */
  readonly settled: (Error | undefined)[];
  /** The mailbox of the commit thread. */
  readonly cell: CommitJobCell;
}

/** A store whose third write is being synced, and whose fourth came after that. */
function trial(): Trial {
  const disk = new LateSyncs();
  let cell: CommitJobCell | undefined;
  const store = openTrialStore({
    fileSystem: disk,
    maxSegmentSize: 2 ** 20,
    startCommitRunner: ({ control, ring, pageLog2 }) => {
      cell = new CommitJobCell(new ControlMemory(control, ring.byteLength >>> pageLog2));
      return runner;
    },
  });
  expect(store.expectCommits()).toBe(false);
  for (const version of [1, 2]) store.apply([set('key', version)]);
  store.commit(true);
  store.apply([set('key', 3)]);
  disk.direct.length = 0;
  const settled: (Error | undefined)[] = [];
  expect(store.commitInBackground(true, (failure) => settled.push(failure), true)).toBe('synced');
  store.apply([set('key', 4)]);
  return { disk, store, settled, cell: cell! };
}

/** The version of the key after a power cut that takes whatever was not synced. */
function versionAfterCut(disk: LateSyncs): number | undefined {
  const fileSystem = disk.crashed({ random: new SeededRandom('sync soon'), keep: 'none' });
  return openTrialStore({ fileSystem, maxSegmentSize: 2 ** 20 }).read(Buffer.from('key'))?.version;
}

const turn = (): Promise<unknown> => new Promise((resolve) => void setImmediate(resolve));

test('no call waits for the disk, and what was written is durable once its sync has ended', async () => {
  const { disk, store, settled } = trial();
  expect([disk.direct, disk.late.length, store.progress.durableSequence]).toEqual([[], 1, 2]);
  expect(versionAfterCut(disk)).toBe(2);
  disk.land();
  expect(store.progress.durableSequence).toBe(2);
  await turn();
  expect([settled, store.progress.durableSequence, store.progress.isDirty]).toEqual([[undefined], 3, true]);
  expect(versionAfterCut(disk)).toBe(3);
  store.close();
});

test('a group that is written while a sync runs is not durable by that sync', async () => {
  const { disk, store } = trial();
  store.commit(false);
  disk.land();
  await turn();
  expect([store.progress.writtenSequence, store.progress.durableSequence, store.progress.isDirty]).toEqual([
    4,
    3,
    true,
  ]);
});

test('only one sync runs at a time, and none for a caller that does not return to its event loop', async () => {
  const { disk, store, settled } = trial();
  const begin = (returns: boolean): unknown =>
    store.commitInBackground(true, (failure) => settled.push(failure), returns);
  expect(begin(true)).toBe(false);
  disk.land();
  await turn();
  expect([begin(false), begin(true)]).toEqual([false, 'synced']);
  disk.land();
  await turn();
  expect([settled, store.progress.durableSequence]).toEqual([[undefined, undefined], 4]);
});

test('a synchronous commit meanwhile makes everything durable, and that stays so', async () => {
  const { disk, store, settled } = trial();
  store.commit(true);
  expect([store.progress.durableSequence, versionAfterCut(disk)]).toEqual([4, 4]);
  disk.land();
  await turn();
  expect([settled, store.progress.durableSequence, store.progress.isDirty]).toEqual([[undefined], 4, false]);
});

test('the caller is notified also while the commit thread has a job of its own', async () => {
  const { disk, settled, cell } = trial();
  cell.post({ segmentId: 1, durable: true, group: undefined });
  disk.land();
  await turn();
  expect(settled).toEqual([undefined]);
});

test('a sync that fails ends writing, and the caller is notified', async () => {
  const { disk, store, settled } = trial();
  disk.land(new Error('EIO'));
  await turn();
  expect(settled).toMatchObject([{ code: 'STORAGE_IO' }]);
  expect([store.poison?.code, store.progress.durableSequence]).toEqual(['STORAGE_IO', 2]);
});

test('closing the store makes everything durable and notifies the caller; the end of the sync changes nothing', async () => {
  const { disk, store, settled } = trial();
  store.close();
  expect([settled, versionAfterCut(disk)]).toEqual([[undefined], 4]);
  disk.land();
  await turn();
  expect(settled).toHaveLength(1);
});
