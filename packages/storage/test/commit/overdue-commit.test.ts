/**
 * Proves that the commit thread closes and commits a group that the writers leave open too long, not one that is in time, and
 * that it may die at any instruction of that: the next writer repairs, and nothing is lost or doubled.
 */
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import type { CommitJobCell } from '../../src/commit/commit-job.ts';
import { performCommit } from '../../src/commit/commit-work.ts';
import { OverdueCommit } from '../../src/commit/overdue-commit.ts';
import { COMMIT_SLOT, Word } from '../../src/threads/shared-memory.ts';
import { DyingThread } from '../threads/dying-thread.ts';
import { SharedStoreTemplate, type SharedStore } from '../threads/shared-store.ts';
import { DIRECTORY, openTrialStore } from '../trial-store.ts';

const INTERVAL_MS = 25;
const LATE_MS = 31;

function put(store: LogStore, version: number): void {
  const key = utf8(`key ${version}`);
  store.apply([{ type: 'set', key, value: Uint8Array.of(version), version, timestamp: 0 }]);
}

const template = new SharedStoreTemplate({ maxSegmentSize: 2 ** 16 }, (store) => {
  for (let version = 1; version <= 3; version += 1) put(store, version);
  store.commit(true);
});

/** The commit thread of a store, stepped by hand. */
class CommitThreadTrial {
  readonly #shared: SharedStore;
  readonly #context: ReturnType<SharedStore['context']>;
  readonly overdue: OverdueCommit;
  readonly #cell: CommitJobCell;
  now = 0;

  constructor(shared: SharedStore) {
    this.#shared = shared;
    this.#context = shared.context();
    this.#cell = shared.cell;
    const groups = this.#context.log.groups;
    const clock = { now: () => this.now, pause: () => undefined };
    this.overdue = new OverdueCommit({ ...this.#context, groups, cell: this.#cell }, INTERVAL_MS, clock);
  }

  get words(): Int32Array {
    return this.#context.shared.words;
  }

  /** Does the job that is posted. */
  perform(): void {
    const { ring } = this.#context;
    const cell = this.#cell;
    const { number } = cell;
    const job = cell.job();
    const place = { fileSystem: this.#shared.disk, directory: DIRECTORY, ring };
    const { outcome, chain, errno } = performCommit(place, job, (path) =>
      this.#shared.disk.open(path, 'write'),
    );
    cell.end(number, outcome, chain, errno);
    this.overdue.noteSynced(job.group?.lastSequence ?? 0);
  }
}

/** The last write that survives a loss of power now; all before it have to be there too. */
function survived(shared: SharedStore): number {
  const disk = shared.disk.crashed({ random: new SeededRandom('cut'), keep: 'none' });
  const store = openTrialStore({ fileSystem: disk, maxSegmentSize: 2 ** 16 });
  const last = store.progress.lastSequence;
  for (let version = 1; version <= last; version += 1) {
    expect(store.read(utf8(`key ${version}`))?.version).toBe(version);
  }
  expect(store.liveKeys(0)).toBe(last);
  return last;
}

test('writes that are left open are durable after the interval, again and again', () => {
  const shared = template.copy();
  const { store } = shared.join();
  const thread = new CommitThreadTrial(shared);
  expect(thread.overdue.waitMs).toBe(Infinity);
  for (let version = 4; version <= 6; version += 1) {
    put(store, version);
    expect(thread.overdue.waitMs).toBeLessThan(LATE_MS);
    expect(thread.overdue.begin()).toBe(false);
    thread.now += LATE_MS;
    expect(thread.overdue.begin()).toBe(true);
    thread.perform();
    expect(survived(shared)).toBe(version);
    expect(thread.overdue.waitMs).toBe(Infinity);
  }
});

test('a write that comes while the thread commits is committed too, without any writer', () => {
  const shared = template.copy();
  const { store } = shared.join();
  const thread = new CommitThreadTrial(shared);
  put(store, 4);
  expect(thread.overdue.waitMs).toBeGreaterThan(0);
  thread.now += LATE_MS;
  expect(thread.overdue.begin()).toBe(true);
  put(store, 5);
  thread.perform();
  expect(thread.overdue.waitMs).toBeGreaterThan(0);
  thread.now += LATE_MS;
  expect(thread.overdue.begin()).toBe(true);
  thread.perform();
  expect(survived(shared)).toBe(5);
});

test('it sleeps without a timeout only after it has announced that, and checked the log again', () => {
  const shared = template.copy();
  const { store } = shared.join();
  const { cell } = shared;
  const { overdue } = new CommitThreadTrial(shared);
  expect(overdue.beginWait()).toBe(1);
  expect(cell.isRunnerAsleep).toBe(true);
  expect(overdue.beginWait()).toBe(Infinity);
  cell.wake();
  expect(cell.isRunnerAsleep).toBe(false);
  expect(overdue.beginWait()).toBe(1);
  // A write that has missed the announcement.
  put(store, 4);
  expect(overdue.beginWait()).toBeLessThan(LATE_MS);
});

test('it leaves alone a writer that is in the middle of a record', () => {
  const shared = template.copy();
  const { store } = shared.join();
  const thread = new CommitThreadTrial(shared);
  put(store, 4);
  expect(thread.overdue.waitMs).toBeGreaterThan(0);
  thread.now += LATE_MS;
  thread.words[Word.appending] = 1;
  expect(thread.overdue.begin()).toBe(false);
  expect(thread.words[Word.lock]).toBe(0);
  thread.words[Word.appending] = 0;
  thread.now += LATE_MS;
  expect(thread.overdue.begin()).toBe(true);
});

test.runIf(IS_FULL_SCALE)('the thread may die at any instruction', () => {
  let deaths = 0;
  for (let deathAt = 1; ; deathAt += 1) {
    const shared = template.copy();
    const { store } = shared.join();
    const dying = new DyingThread(shared.buffers);
    const thread = dying.build(() => new CommitThreadTrial(shared));
    // A result that it has to take over, and a group that it has to close.
    const isLate = (): void => {
      dying.run(Infinity, () => void thread.overdue.waitMs);
      thread.now += LATE_MS;
    };
    put(store, 4);
    isLate();
    dying.run(Infinity, () => {
      thread.overdue.begin();
      thread.perform();
    });
    put(store, 5);
    isLate();
    const hasDied = dying.run(deathAt, () => void thread.overdue.begin());
    if (!hasDied) break;
    deaths += 1;
    shared.bury(COMMIT_SLOT);
    put(store, 6);
    // The job that it may have posted is done by the thread that comes after it.
    const next = new CommitThreadTrial(shared);
    if (shared.cell.isPosted) next.perform();
    store.commit(true);
    put(store, 7);
    store.commit(true);
    expect(survived(shared), `death at ${deathAt}`).toBe(7);
  }
  expect(deaths).toBeGreaterThan(30);
});
