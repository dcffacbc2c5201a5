/**
 * Proves that manifests may become durable beside writes: while checkpoints, compaction and new segments wait for theirs, in
 * any order, a power cut at any moment leaves a store that opens, with everything that was acknowledged and no more than a
 * prefix of the rest.
 */
import { IS_FULL_SCALE, RUN_SEED, scaled, tryWithSeed } from '@htkv/development/trials';
import { utf8 } from '@htkv/base';
import type { CheckpointRun, CompactionPass, LogStore } from '@htkv/storage/internal';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import type { CommitRunner } from '../../src/commit/commit-runner.ts';
import { LateSyncs } from '../fs/late-syncs.ts';
import { openTrialStore } from '../trial-store.ts';
import { commitInBackground } from '../commit-in-background.ts';

const KEYS = 12;
const STEPS = 300;

/** A thread that never comes up, so that this one commits. */
const NO_RUNNER: CommitRunner = {
  isUp: false,
  failure: undefined,
  begin: () => undefined,
  rest: () => undefined,
  wait: () => undefined,
  poll: () => undefined,
  close: () => undefined,
};

const turn = (): Promise<unknown> => new Promise((resolve) => void setImmediate(resolve));

/** A store, and its running tasks: each of its tasks waits for its own syncs. */
class BusyStore {
  readonly disk = new LateSyncs();
  #store: LogStore;
  /** The last write, and the last one that was acknowledged. */
  last = 0;
  acknowledged = 0;
  readonly #waiting = new Set<string>();
  #run: CheckpointRun | undefined;
  #pass: CompactionPass | undefined;
  /** How often something has waited for a sync. */
  waits = 0;

  constructor() {
    this.#store = this.#open();
  }

  #open(): LogStore {
    return openTrialStore({ fileSystem: this.disk, startCommitRunner: () => NO_RUNNER });
  }

  /** Closes the store while its tasks wait, and opens it again. */
  reopen(): void {
    this.#run?.discard();
    this.#run = undefined;
    this.#pass = undefined;
    this.#waiting.clear();
    this.#store.close();
    this.acknowledged = this.last;
    this.#store = this.#open();
  }

  put(): void {
    this.last += 1;
    const version = this.last;
    const value = new Uint8Array(200 + (version % 5) * 40);
    this.#store.apply([{ type: 'set', key: utf8(`key ${version % KEYS}`), value, version, timestamp: 0 }]);
  }

  commit(): void {
    this.#store.commit(true);
    this.acknowledged = this.last;
  }

  commitSoon(): void {
    const upTo = this.last;
    commitInBackground(
      this.#store,
      true,
      (failure) => {
        if (failure !== undefined) throw failure;
        this.acknowledged = Math.max(this.acknowledged, upTo);
      },
      true,
    );
  }

  checkpoint(): void {
    this.#run ??= this.#store.beginCheckpoint();
    this.#step('checkpoint', this.#run.stepSoon(), (hasEnded) => {
      if (hasEnded) this.#run = undefined;
    });
  }

  compact(): void {
    this.#pass ??= this.#store.compactor.begin(true);
    this.#step('compaction', this.#pass.stepSoon(), (hasMore) => {
      if (!hasMore) this.#pass = undefined;
    });
  }

  isWaiting(task: string): boolean {
    return this.#waiting.has(task);
  }

  #step(task: string, result: boolean | Promise<boolean>, end: (result: boolean) => void): void {
    if (typeof result === 'boolean') return end(result);
    this.waits += 1;
    this.#waiting.add(task);
    const endLate = (value: boolean): void => {
      this.#waiting.delete(task);
      end(value);
    };
    void result.then(endLate);
  }

  /** Cuts the power, and returns the version of each key that the next process finds. */
  survivingVersions(random: SeededRandom): readonly number[] {
    const keep = random.pick(['none', 'all', 'random', 'prefix'] as const);
    const survivor = openTrialStore({ fileSystem: this.disk.crashed({ random, keep }) });
    return Array.from({ length: KEYS }, (_, key) => survivor.read(utf8(`key ${key}`))?.version ?? 0);
  }
}

/** The version that `key` has after the write of version `last`. */
function versionAt(last: number, key: number): number {
  return Math.max(0, last - ((((last - key) % KEYS) + KEYS) % KEYS));
}

test('a power cut at any moment leaves everything acknowledged', async () => {
  let waits = 0;
  for (let round = 0; round < scaled(5); round += 1) {
    const seed = `manifests ${round} ${RUN_SEED}`;
    const random = new SeededRandom(seed);
    const store = new BusyStore();
    for (let step = 0; step < STEPS; step += 1) {
      const what = random.below(10);
      if (what < 4) store.put();
      else if (what === 4) store.commit();
      else if (what === 5) store.commitSoon();
      else if (what === 6 && !store.isWaiting('checkpoint')) store.checkpoint();
      else if (what === 7 && !store.isWaiting('compaction')) store.compact();
      else if (what > 7) store.disk.land();
      if (random.chance(0.03)) store.reopen();
      if (random.chance(0.3)) await turn();
      if (!random.chance(0.1)) continue;
      const versions = tryWithSeed(seed, () => store.survivingVersions(random.fork(step)));
      const last = Math.max(...versions);
      expect(last, seed).toBeGreaterThanOrEqual(store.acknowledged);
      expect(versions, seed).toEqual(versions.map((_, key) => versionAt(last, key)));
    }
    waits += store.waits;
  }
  if (IS_FULL_SCALE) expect(waits).toBeGreaterThan(20);
});
