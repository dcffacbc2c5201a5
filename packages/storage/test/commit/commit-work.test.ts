/**
 * Proves the fence between the commit thread and a writer that has waited too long: exactly one of them does a job,
 * and a claimed job is only taken from a thread that the system knows to be gone.
 */
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { CommitWork } from '../../src/commit/commit-work.ts';
import { systemThread } from '../../src/fs/node-system-thread.ts';
import { NO_ARRAY } from '../../src/threads/allocate.ts';
import { controlBytes } from '../../src/threads/shared-memory.ts';

/** Above the largest id that Linux gives a thread. */
const GONE_THREAD = 2 ** 30;

function withPostedJob(syncIntervalMs?: number): { work: CommitWork; notices: unknown[] } {
  const memory = {
    ring: new SharedArrayBuffer(2 ** 17),
    pageTable: new Int32Array(new SharedArrayBuffer(4)),
    index: NO_ARRAY,
    ordered: NO_ARRAY,
    indexTables: { first: new ArrayBuffer(0), second: new ArrayBuffer(0) },
    cacheCells: new ArrayBuffer(0),
    control: new SharedArrayBuffer(controlBytes(1)),
  };
  const notices: unknown[] = [];
  const work = new CommitWork(
    { ...memory, pageLog2: 17, directory: '/store', store: 'store', syncIntervalMs },
    new MemoryFileSystem(),
    { now: () => 0, pause: () => undefined },
    () => notices.push('notified'),
  );
  work.cell.hasRunner = true;
  work.cell.post({ segmentId: 1, group: undefined, durable: true });
  return { work, notices };
}

test('a job that was taken back is not begun, and the threads that wait for it are notified', () => {
  const { work, notices } = withPostedJob();
  work.cell.loseIfAbandoned();
  expect([work.cell.isDone, work.cell.hasRunner, work.cell.claim()]).toEqual([true, false, false]);
  expect([work.begin(), work.cell.hasRunner, notices]).toEqual([false, true, ['notified']]);
});

test.for([
  ['is alive', systemThread()],
  ['may be alive', 0],
] as const)('a claimed job stays with a thread that %s', ([, thread]) => {
  const { work, notices } = withPostedJob();
  work.cell.runnerSystemThread = thread;
  expect(work.begin()).toBe(true);
  work.cell.loseIfAbandoned();
  expect([work.cell.isPosted, work.cell.hasRunner]).toEqual([true, true]);
  work.end({ outcome: 'written', chain: 7, errno: '' });
  expect([work.cell.result('segment'), notices]).toEqual([{ chain: 7 }, ['notified']]);
});

test('a claimed job is taken from a thread that is gone', () => {
  const { work } = withPostedJob();
  work.cell.runnerSystemThread = GONE_THREAD;
  work.begin();
  work.cell.loseIfAbandoned();
  expect([work.cell.isDone, work.cell.result('segment')]).toEqual([true, undefined]);
});

test('the late notice of the end of one commit thread does not take a job from the next', () => {
  const { work } = withPostedJob();
  work.cell.runnerThread = 2;
  work.begin();
  work.cell.lose(1);
  expect(work.cell.isPosted).toBe(true);
  work.cell.lose(2);
  expect(work.cell.isDone).toBe(true);
});

test('the thread never waits for more than a second, whatever the interval', () => {
  const { work } = withPostedJob(60_000);
  expect([work.beginWait(), work.beginWait()]).toEqual([1, 1000]);
});
