/** Proves that the ordered index follows overwrites with a few new and deleted keys among them without walking the log. */
import { utf8 } from '@htkv/base';
import { forSeeds } from '@htkv/development/trials';
import { EVERY_KEY, type LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test, vi } from 'vitest';

import { KeyJournal } from '../../../src/index/ordered/key-journal.ts';
import { JOURNAL_ENTRIES } from '../../../src/threads/shared-memory.ts';
import { openTrialStore } from '../../trial-store.ts';

const OPTIONS = { maxSegmentSize: 2 ** 24, indexBytesMax: 2 ** 20, orderedBytesMax: 2 ** 20 };
const VALUE = new Uint8Array(200);

/** A reopened store whose ordered index is still in its file, and the keys that it must list. */
class Trial {
  readonly fileSystem = new MemoryFileSystem();
  readonly keys = new Set<string>();
  store: LogStore;

  constructor(maxSegmentSize = OPTIONS.maxSegmentSize) {
    const options = { ...OPTIONS, maxSegmentSize, fileSystem: this.fileSystem };
    this.store = openTrialStore(options);
    for (let index = 0; index < 1000; index += 1) this.write(`old ${index}`);
    expectKeys(this);
    for (const run = this.store.beginCheckpoint(); !run.step(););
    this.store.close();
    this.store = openTrialStore(options);
  }

  write(name: string, isDelete = false): void {
    const head = { key: utf8(name), version: 1, timestamp: 0 };
    this.store.apply([isDelete ? { type: 'delete', ...head } : { type: 'set', ...head, value: VALUE }]);
    this.keys[isDelete ? 'delete' : 'add'](name);
  }

  burst(random: SeededRandom, count: number): void {
    for (let index = 1; index <= count; index += 1) {
      if (index % 20 === 0) this.write(`new ${random.below(200)}`, random.chance(0.4));
      else this.write(`old ${random.below(1000)}`);
    }
  }
}

function expectKeys({ store, keys }: Pick<Trial, 'store' | 'keys'>): void {
  const listed = store.collectKeys(EVERY_KEY, false, Infinity, Infinity);
  expect(listed.map((key) => Buffer.from(key).toString())).toEqual([...keys].sort());
}

test('neither opening nor a checkpoint during a burst makes the next range walk the log', async () => {
  await forSeeds('bursts', 10, (seed) => {
    const random = new SeededRandom(seed);
    const trial = new Trial();
    const { store, fileSystem } = trial;
    const { walk, index } = store.context;
    const visit = vi.spyOn(walk, 'visit');
    // More than the ring holds.
    trial.burst(random, 4000);
    const run = store.beginCheckpoint();
    do {
      trial.burst(random, 20 * random.below(20));
      index.ordered.advance(1 + random.below(50));
      expect(index.ordered.needsSaved).toBe(true);
    } while (!run.step());
    expectKeys(trial);
    expect(visit).not.toHaveBeenCalled();
    expectKeys({ keys: trial.keys, store: openTrialStore({ ...OPTIONS, fileSystem: fileSystem.killed() }) });
  });
});

test('commits follow a burst although no range was read', () => {
  const trial = new Trial();
  trial.store.advanceOrder();
  trial.burst(new SeededRandom('burst'), 5000);
  trial.store.commit(false);
  expect(trial.store.context.index.ordered.isLagging).toBe(false);
});

test('the log is walked if compaction has moved records of the journal', () => {
  const trial = new Trial(2 ** 16);
  expectKeys(trial);
  trial.burst(new SeededRandom('burst'), 20_000);
  expectKeys(trial);
});

test('the journal covers neither a gap nor what it has overwritten', () => {
  const journal = new KeyJournal(openTrialStore({ fileSystem: new MemoryFileSystem() }).context.shared);
  for (const change of [0, 1, 3]) journal.add(change, 16);
  expect([journal.covers(1, 4), journal.covers(3, 4), journal.covers(3, 5)]).toEqual([false, true, false]);
  const end = JOURNAL_ENTRIES + 4;
  for (let change = 4; change < end; change += 1) journal.add(change, change);
  expect([journal.covers(3, end), journal.covers(4, end), journal.addressOf(4)]).toEqual([false, true, 4]);
});
