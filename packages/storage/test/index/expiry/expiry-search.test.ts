/**
 * Proves that a store which was opened from a checkpoint finds out the expiry times of its keys, whatever is written, deleted,
 * rolled back and compacted between the pages that it goes through.
 */
import type { LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { remove, set } from '../../threads/repair-scripts.ts';
import { openTrialStore, TRIAL_COMPACTION } from '../../trial-store.ts';

const TIMES = [0, 250, 500, 999];

/** Writes to a store, and what is to be counted of them. */
class Writer {
  readonly random: SeededRandom;
  /** By key; `Infinity` for those without. */
  readonly expiryTimes = new Map<string, number>();
  #version = 0;

  constructor(seed: string) {
    this.random = new SeededRandom(seed);
  }

  write(store: LogStore, count: number): void {
    for (let index = 0; index < count; index += 1) {
      const key = `key ${this.random.below(400)}`;
      this.#version += 1;
      if (this.random.chance(0.2)) {
        store.apply([remove(key, this.#version)]);
        this.expiryTimes.delete(key);
      } else {
        const expiry = this.random.chance(0.6) ? 1 + this.random.below(1000) : undefined;
        store.apply([set(key, this.#version, this.random.pick([0, 30, 9000]), expiry)]);
        this.expiryTimes.set(key, expiry ?? Number.POSITIVE_INFINITY);
      }
    }
  }

  alive(now: number): number {
    return [...this.expiryTimes.values()].filter((expiry) => expiry > now).length;
  }
}

test.for(['a', 'b', 'c', 'd'])('with seed %s', (seed) => {
  const options = {
    fileSystem: new MemoryFileSystem(),
    maxSegmentSize: 2 ** 16,
    memoryBudget: 2 ** 16,
    compaction: TRIAL_COMPACTION,
  };
  const writer = new Writer(seed);
  const first = openTrialStore(options);
  writer.write(first, 1500);
  first.commit(true);
  const run = first.beginCheckpoint();
  while (!run.step());
  first.close();
  const store = openTrialStore(options);
  expect(store.report.checkpointId).not.toBe(0);
  const warming = store.preload();
  const pass = store.compactor.begin(false);
  let steps = 0;
  for (; warming.step(1); steps += 1) {
    writer.write(store, writer.random.below(6));
    if (writer.random.chance(0.5)) store.commit(true);
    if (writer.random.chance(0.3)) pass.step();
  }
  expect(steps).toBeGreaterThan(20);
  expect(TIMES.map((now) => store.liveKeys(now))).toEqual(TIMES.map((now) => writer.alive(now)));
  writer.write(store, 100);
  expect(TIMES.map((now) => store.liveKeys(now))).toEqual(TIMES.map((now) => writer.alive(now)));
});
