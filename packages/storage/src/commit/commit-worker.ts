/**
 * The program of the commit thread: does the posted jobs, one at a time, with its own file handle for the
 * segment, and posts one itself when the writing threads are late.
 */
import { parentPort, threadId, workerData } from 'node:worker_threads';

import { assert } from '@htkv/base';

import { ControlMemory } from '../threads/shared-memory.ts';
import { LogSignal } from '../feed/log-signal.ts';
import type { File } from '../fs/file-system.ts';
import { NodeFiles } from '../fs/node-files.ts';
import { CommitGroups } from '../log/commit-groups.ts';
import { PageRing } from '../segment/page-ring.ts';
import { wholeArray } from '../threads/shared-arrays.ts';
import { SegmentTable } from '../segment/segment-table.ts';
import { watchThreads } from '../threads/registration.ts';
import { ThreadSlots } from '../threads/thread-slots.ts';
import { AttachedThreads } from './attached-threads.ts';
import { CommitJobCell } from './commit-job.ts';
import type { CommitMemory } from './commit-runner.ts';
import { OverdueCommit } from './overdue-commit.ts';
import { performCommit } from './perform-commit.ts';

assert(parentPort !== null, 'the commit thread has a parent');
const port = parentPort;
const memory = workerData as CommitMemory;
const control = new ControlMemory(memory.control, memory.ring.byteLength / 2 ** memory.pageLog2);
const cell = new CommitJobCell(control);
const slots = new ThreadSlots(control.threadSlots);
const fileSystem = new NodeFiles();
const ring = new PageRing(memory.ring, wholeArray(memory.pageTable), memory.pageLog2, control);
const place = { fileSystem, directory: memory.directory, ring };
let file: File | undefined;

const segments = new SegmentTable(fileSystem, memory.directory, control);
const signal = new LogSignal(control.words);
const groups = new CommitGroups(
  { ring, segments, control: control.block },
  { isRewriting: () => false, tellDurable: () => signal.notify() },
);
const overdue = new OverdueCommit(
  { control, slots, segments, groups, cell },
  memory.syncIntervalMs ?? Infinity,
  {
    now: () => performance.now(),
    pause: (milliseconds) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds),
  },
);

function openFile(path: string): File {
  if (file?.path === path) return file;
  file?.close();
  file = undefined;
  file = fileSystem.open(path, 'write');
  return file;
}

const attached = new AttachedThreads(slots);

watchThreads({
  store: memory.store,
  slots,
  claims: true,
  onCome: (slot, thread) => attached.add(slot, thread),
  onGone: (_slot, thread) => attached.remove(thread),
});

function perform(): void {
  const { number } = cell;
  const job = cell.job();
  const { outcome, chain, errno } = performCommit(place, job, openFile);
  if (outcome === 'written' && job.durable) overdue.noteSynced(job.group?.lastSequence ?? 0);
  cell.end(number, outcome, chain, errno);
}

async function run(): Promise<never> {
  // The store has much to write, or this thread would not have been started, so the next pages are needed
  // soon.
  ring.touchAhead();
  for (;;) {
    await cell.posted(() => overdue.beginWait());
    const hasJob = cell.isPosted || overdue.begin();
    if (hasJob) perform();
    // Also without a job: a thread that waited too long may have given it up as lost before this one saw it, and this
    // thread with it. Others that wait for that job learn of its end only here.
    cell.hasRunner = true;
    attached.notifyWaiting();
    if (!hasJob) continue;
    port.postMessage('done');
    ring.touchAhead();
  }
}

// Keeps the event loop alive; pending promises alone would not.
port.on('message', () => undefined);
cell.runnerThread = threadId;
cell.hasRunner = true;
void run();
