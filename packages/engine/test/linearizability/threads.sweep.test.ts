/**
 * Proves that real threads on one engine see what a single thread could have seen: histories of four threads, the one
 * that opened the engine among them, each of 1,000 calls on few keys, are recorded and searched for a legal order;
 * then histories in which threads are killed in the middle.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { forSeeds } from '@htkv/development/trials';
import { SeededRandom } from '@htkv/storage/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { IS_BUILT } from '../threads/load-engine.ts';
import { SharedEngine } from '../threads/shared-engine.ts';
import { findViolation, type Operation } from '@htkv/development/linearizable';
import { makeCalls, newClock, recordedCalls, rowsFor, type CallPlan } from './recorded-calls.ts';

const CALLS = 1_000;
const THREADS = 4;

let shared: SharedEngine;
let workers: Worker[];

async function start(): Promise<Worker> {
  const worker = new Worker(new URL('./history-thread.ts', import.meta.url), {
    workerData: { handle: shared.handle, isBuilt: IS_BUILT },
    execArgv: [],
  });
  await once(worker, 'message');
  return worker;
}

beforeAll(async () => {
  shared = new SharedEngine({ maxSegmentSize: 1024 * 1024 });
  workers = await Promise.all(Array.from({ length: THREADS - 1 }, start));
});

afterAll(async () => {
  await Promise.all(workers.map((worker) => worker.terminate()));
  await shared.end();
});

function plansOf(name: string, threads: number): CallPlan[] {
  const clock = newClock();
  const keys = new SeededRandom(name).between(2, 12);
  return Array.from({ length: threads }, (_, thread) => ({
    seed: name,
    prefix: name,
    thread,
    count: CALLS,
    keys,
    clock,
    threads,
    rows: rowsFor(CALLS),
  }));
}

function check(plans: readonly CallPlan[]): Operation[] {
  const history = plans.flatMap(recordedCalls);
  const violation = findViolation(history);
  if (violation !== undefined) expect.fail(`${plans[0]!.prefix}: ${violation.message}`);
  return history;
}

/** Calls that overlap one of another thread on the same key: what makes a history say something. */
function overlaps(history: readonly Operation[]): number {
  return history.filter(({ thread, key, invokedAt, returnedAt }) =>
    history.some(
      (other) =>
        other.thread !== thread &&
        other.key === key &&
        other.invokedAt < returnedAt &&
        other.returnedAt > invokedAt,
    ),
  ).length;
}

test(`histories of ${THREADS} threads have a legal order`, async () => {
  let overlapping = 0;
  const record = async (seed: string): Promise<void> => {
    const plans = plansOf(seed, THREADS);
    const done = workers.map((worker, thread) => {
      worker.postMessage(plans[thread + 1]);
      return once(worker, 'message');
    });
    makeCalls(shared.engine, plans[0]!);
    await Promise.all(done);
    const history = check(plans);
    expect(history).toHaveLength(THREADS * CALLS);
    if (overlapping === 0) overlapping = overlaps(history);
  };
  await forSeeds('histories', 15, record);
  // On a busy machine the threads may happen to run one after the other.
  for (let more = 0; overlapping === 0; more += 1) await record(`more histories ${more}`);
});

test('histories in which a thread is killed have a legal order', async () => {
  let cutShort = 0;
  const record = async (seed: string): Promise<void> => {
    // The thread that kills makes no calls.
    const plans = plansOf(seed, workers.length);
    const done = workers.map((worker, thread) => {
      worker.postMessage(plans[thread]);
      return once(worker, 'message');
    });
    const [victim] = workers;
    const fate = plans[0]!.rows;
    const killAfter = new SeededRandom(seed).below(CALLS / 2);
    // A row begins with numbers of which the fifth is the time of the call.
    while (fate[killAfter * 8 + 4] === 0) await new Promise((resolve) => setImmediate(resolve));
    await victim!.terminate();
    await Promise.all(done.slice(1));
    if (check(plans).filter(({ thread }) => thread === 0).length < CALLS * 0.9) cutShort += 1;
    workers = [...workers.slice(1), await start()];
  };
  await forSeeds('killed', 3, record);
  // On a busy machine the victim may be done before the kill comes.
  for (let more = 0; cutShort === 0; more += 1) await record(`more killed ${more}`);
  await shared.untilThreads(THREADS);
});
