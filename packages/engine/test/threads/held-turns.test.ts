/**
 * Proves what a thread's background work does while another thread keeps the writer lock: it continues when
 * it can, and nothing that no caller asked for fails, unless the code is wrong. The minute for which it would
 * wait passes at once.
 */
import { until } from '@htkv/development/real-time';
import { resultOfSync } from '@htkv/development/results';
import { nodeEnvironment, SingleNodeEngine } from '@htkv/engine';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { JoinedThread } from './joined-thread.ts';

interface Timer {
  readonly delayMs: number;
  readonly task: () => void;
}

/** How long a background task waits after its first failure. */
const RETRY_MS = 1000;

let directory: string;
let engine: SingleNodeEngine;
let thread: JoinedThread;
/** The pending timers; they fire when the test says so. */
let timers: Set<Timer>;
/** What would have ended the process. */
let uncaught: unknown[];

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'htkv-held-'));
  timers = new Set();
  uncaught = [];
  const soon = (task: () => void): void => {
    setImmediate(() => {
      try {
        task();
      } catch (error) {
        uncaught.push(error);
      }
    });
  };
  const wait = (delayMs: number, task: () => void): (() => void) => {
    const timer = { delayMs, task };
    timers.add(timer);
    return () => void timers.delete(timer);
  };
  engine = SingleNodeEngine.openSync(
    { dataDir: join(directory, 'store'), fsyncIntervalMs: 123, compactionIntervalMs: 456 },
    { ...nodeEnvironment(), systemTime: () => 1_700_000_000_000, soon, later: wait, whenever: wait },
  );
  engine.putSync('key', 'value', { durability: 'disk' });
  thread = await JoinedThread.join(engine.share());
});

afterEach(async () => {
  vi.restoreAllMocks();
  await thread.terminate();
  engine.closeSync();
  rmSync(directory, { recursive: true });
});

/** Runs `step` while the thread holds the writer lock. */
async function whileHeld(step: () => void): Promise<void> {
  const gate = new Int32Array(new SharedArrayBuffer(8));
  const held = thread.run((joined, words) => {
    joined.updateSync('key', () => {
      Atomics.store(words, 0, 1);
      Atomics.notify(words, 0);
      Atomics.wait(words, 1, 0);
      return 'changed';
    });
  }, gate);
  while (Atomics.load(gate, 0) === 0) Atomics.wait(gate, 0, 0, 10);
  // No spy, which would keep each of some ten thousand calls.
  const { wait } = Atomics as { wait: unknown };
  Object.assign(Atomics, { wait: () => 'timed-out' });
  try {
    expect(resultOfSync(() => engine.putSync('other', 'value'))).toBe('STORAGE_BUSY');
    step();
  } finally {
    Object.assign(Atomics, { wait });
    Atomics.store(gate, 1, 1);
    Atomics.notify(gate, 1);
  }
  await held;
}

/** Fires the timer of that length that was set last. */
function fire(delayMs: number): void {
  const found = [...timers].findLast((timer) => timer.delayMs === delayMs);
  if (found === undefined) throw new Error(`expected a timer of ${delayMs} ms`);
  timers.delete(found);
  found.task();
}

test('a check whether compaction is due that cannot get the lock is repeated the next time', async () => {
  await whileHeld(() => fire(456));
  fire(RETRY_MS);
  await until(() => [...timers].some(({ delayMs }) => delayMs === 456));
  fire(456);
  expect(engine.stats().background.failures).toBe(0);
});

test('figures of the store are read without the lock', async () => {
  await whileHeld(() => {
    const { lastSequence, size, segments, threads } = engine.stats();
    expect({ lastSequence, size, segments, threads }).toMatchObject({
      lastSequence: 1,
      size: 1,
      segments: [{ state: 'active', records: 1 }],
      threads: 2,
    });
    expect(engine.latestSequence()).toBe(1);
  });
  expect(engine.stats()).toMatchObject({ lastSequence: 2, size: 1 });
});

test('an assertion that fails in the check for due compaction ends writing, not the process', async () => {
  const atomics: { exchange: (this: void, words: Int32Array, index: number, value: number) => number } =
    Atomics;
  const { exchange } = atomics;
  vi.spyOn(atomics, 'exchange').mockImplementation((words, index, value) => {
    exchange(words, index, value);
    return 0;
  });
  fire(456);
  vi.restoreAllMocks();
  await expect
    .poll(() => engine.stats().background.lastFailure)
    .toMatchObject({ task: 'compaction', code: 'INVARIANT_VIOLATED' });
  expect(resultOfSync(() => engine.putSync('key', 'other'))).toBe('ENGINE_POISONED');
  await new Promise((resolve) => setImmediate(resolve));
  expect(uncaught).toEqual([]);
});

test('a write that is not awaited and that cannot be made durable in time is made so later', async () => {
  engine.putSync('not', 'awaited');
  const sequence = engine.latestSequence();
  await whileHeld(() => fire(123));
  fire(123);
  await engine.durable(sequence);
  await engine.flush();
});
