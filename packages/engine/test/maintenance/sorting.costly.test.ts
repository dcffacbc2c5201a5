/** Proves that a store without garbage is sorted in the background once its ranges read scattered records, and only then. */
import type { SingleNodeEngine } from '@htkv/engine';
import { beforeEach, expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const KEYS = 6_000;
const RANGE = 1_000;
const VALUE = new Uint8Array(1_000);
const INTERVAL_MS = 60_000;

let machine: SimulatedMachine;

beforeEach(() => {
  machine = new SimulatedMachine({ isManual: true });
});

const name = (index: number): string => `key ${String(index).padStart(5, '0')}`;

/** `stride` is the distance between the keys of two writes in a row. */
function load(stride: number, historyMs = 0): SingleNodeEngine {
  const engine = machine.open({ memoryBudget: 2 ** 20, maxSegmentSize: 2 ** 20, historyMs });
  for (let index = 0; index < KEYS; index += 1) engine.putSync(name((index * stride) % KEYS), VALUE);
  return engine;
}

/** Reads `count` ranges, and returns the reads of files that the last one took. */
function readRanges(engine: SingleNodeEngine, count: number): number {
  let before = 0;
  for (let index = 0; index < count; index += 1) {
    before = engine.coldReads;
    expect(engine.values({ gte: name(500), limit: RANGE }).toArray()).toHaveLength(RANGE);
  }
  return engine.coldReads - before;
}

/** Lets a regular pass run to its end, and returns the number of segments that were removed so far. */
async function compact(engine: SingleNodeEngine, dueInMs = INTERVAL_MS): Promise<number> {
  machine.advance(dueInMs);
  for (let pauses = 0; pauses < 500; pauses += 1) {
    await machine.settle();
    machine.advance(1);
  }
  return engine.stats().compaction.segmentsRemoved;
}

test('many ranges over scattered records have them sorted, once', async () => {
  const engine = load(1_013);
  expect(readRanges(engine, 1)).toBeGreaterThan(RANGE / 2);
  expect(await compact(engine)).toBe(0);
  readRanges(engine, 30);
  expect(await compact(engine)).toBeGreaterThan(4);
  readRanges(engine, 30);
  const removed = await compact(engine);
  expect(readRanges(engine, 30)).toBeLessThan(RANGE / 10);
  expect(await compact(engine)).toBe(removed);
  expect(engine.keys().toArray()).toHaveLength(KEYS);
  await engine.close();
});

test('a log whose keys ascend is left as it is, with its history', async () => {
  const engine = load(1);
  readRanges(engine, 100);
  expect(await compact(engine)).toBe(0);
  await engine.close();
});

test('sorting waits for history', async () => {
  const engine = load(1_013, 1.5 * INTERVAL_MS);
  readRanges(engine, 30);
  expect(await compact(engine)).toBe(0);
  expect(await compact(engine)).toBeGreaterThan(4);
  await engine.close();
});

test('an open snapshot keeps one sorted segment on disk twice, not all', async () => {
  const engine = load(1_013);
  readRanges(engine, 30);
  machine.advance(INTERVAL_MS - 1);
  using snapshot = engine.snapshot();
  engine.putSync('later', 'write');
  await compact(engine, 1);
  expect(engine.stats().segments.filter(({ isObsolete }) => isObsolete)).toHaveLength(1);
  expect(snapshot.count()).toBe(KEYS);
});
