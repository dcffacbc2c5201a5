/**
 * The program of the commit thread: does the posted jobs, one at a time, with its own file handle for the
 * segment, and posts one itself when the writing threads are late.
 */
import { parentPort, threadId, workerData, type MessagePort } from 'node:worker_threads';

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

/** Ports of the threads that have the store open, by slot. */
const attached = new Map<number, MessagePort>();

function notifyWaiting(): void {
  port.postMessage('done');
  for (const [slot, thread] of attached) {
    if (slots.isWaiting(slot)) thread.postMessage('done');
  }
}

watchThreads({
  store: memory.store,
  slots,
  claims: true,
  onCome: (slot, thread) => void attached.set(slot, thread),
  onGone: (slot) => void attached.delete(slot),
});

async function run(): Promise<never> {
  // The store has much to write, or this thread would not have been started, so the next pages are needed
  // soon.
  ring.touchAhead();
  for (;;) {
    await cell.posted(() => overdue.beginWait());
    if (!cell.isPosted && !overdue.begin()) continue;
    const { number } = cell;
    const job = cell.job();
    const { outcome, chain, errno } = performCommit(place, job, openFile);
    if (outcome === 'written' && job.durable) overdue.noteSynced(job.group?.lastSequence ?? 0);
    cell.end(number, outcome, chain, errno);
    // A thread that waited too long for a slow disk may have given this one up as lost.
    cell.hasRunner = true;
    notifyWaiting();
    ring.touchAhead();
  }
}

// Keeps the event loop alive; pending promises alone would not.
port.on('message', () => undefined);
cell.runnerThread = threadId;
cell.hasRunner = true;
void run();
