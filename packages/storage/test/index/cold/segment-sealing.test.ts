/**
 * Proves that a segment which is sealed after the writes that filled it ends up as one that was sealed at
 * once, to the last bit, whatever comes between; and that a crash at any moment of it costs nothing.
 */
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { decodeSegmentHeader, SEGMENT_HEADER_BYTES } from '../../../src/format/segment-header.ts';
import { LookupKey } from '../../../src/index/hash/lookup-key.ts';
import { systemError } from '../../../src/fs/system-error.ts';
import { SegmentLookup } from '../../../src/index/cold/segment-lookup.ts';
import { ScriptedRun } from '../../crash/scripted-run.ts';
import { LateSyncs } from '../../fs/late-syncs.ts';
import { set } from '../../threads/repair-scripts.ts';
import { openTrialStore, TRIAL_COMPACTION, type TrialOptions } from '../../trial-store.ts';
import { ADDRESSES } from '../../default-addresses.ts';

const PAGES = 2 ** 20;

/** A store with two full segments of records that are all needed, and a third. */
function filled(options: TrialOptions): LogStore {
  const store = openTrialStore({ maxSegmentSize: PAGES, memoryBudget: PAGES, ...options });
  for (let key = 0; store.stats().segments.length < 3; key += 1)
    store.apply([set(`key ${key}`, key + 1, 9000)]);
  store.commit(true);
  return store;
}

function statesOf(store: LogStore): readonly string[] {
  return store.stats().segments.map(({ state }) => state);
}

function sealAll(store: LogStore): void {
  while (store.sealing.step());
}

test('it becomes what it would have become at once', () => {
  const [late, early] = [new MemoryFileSystem(), new MemoryFileSystem()];
  const wanted = filled({ fileSystem: early });
  const store = filled({ fileSystem: late, recordsSealedAtOnce: 0 });
  expect(statesOf(store)).toEqual(['cut', 'cut', 'active']);
  const { path } = store.stats().segments[0]!;
  expect(late.bytesOf(path).length).toBeLessThan(early.bytesOf(path).length);
  sealAll(store);
  expect(statesOf(store)).toEqual(statesOf(wanted));
  for (const segment of store.stats().segments.slice(0, 2)) {
    expect(late.bytesOf(segment.path)).toEqual(early.bytesOf(segment.path));
    expect(late.bytesOf(segment.path, 'durable')).toEqual(early.bytesOf(segment.path));
  }
  store.close();
  const again = openTrialStore({ fileSystem: late });
  expect(statesOf(again).slice(0, 2)).toEqual(['sealed', 'sealed']);
  expect(again.read(utf8('key 0'))?.version).toBe(1);
});

test('a segment of many keys is sealed in many steps, and each key is found in it', () => {
  const keys = 100_000;
  const fileSystem = new MemoryFileSystem();
  const store = openTrialStore({
    fileSystem,
    recordsSealedAtOnce: 0,
    maxSegmentSize: 2 ** 23,
    indexBytesMax: 2 ** 24,
  });
  for (let key = 0; key < keys; key += 1) store.apply([set(`key ${key}`, key + 1, 0)]);
  while (store.stats().segments.length < 2)
    store.apply([set('key 0', store.progress.lastSequence + 1, 9000)]);
  let steps = 0;
  for (; store.sealing.step(); steps += 1);
  // Three digits to sort by, the filter, the index and what is written: each is a step for some ten thousand keys.
  expect(steps).toBeGreaterThan(25);
  const { path } = store.stats().segments[0]!;
  const file = fileSystem.open(path, 'read');
  const header = new Uint8Array(SEGMENT_HEADER_BYTES);
  file.read(header, 0);
  const reading = decodeSegmentHeader(header);
  if (reading.kind === 'damaged') throw new Error('expected a whole header');
  const wanted = new LookupKey(reading.header.keyHashSeed);
  const lookup = SegmentLookup.open(file, ADDRESSES)!;
  for (let key = 0; key < keys; key += 7) {
    const name = utf8(`key ${key}`);
    wanted.load(name, undefined);
    if (lookup.find(wanted.hash, name) === 0) throw new Error(`expected key ${key} to be found`);
  }
});

test('a store that was closed before continues sealing when it is opened again', () => {
  const memory = new MemoryFileSystem();
  const first = filled({ fileSystem: memory, recordsSealedAtOnce: 0 });
  const sealing = first.sealing;
  for (let step = 0; step < 3; step += 1) sealing.step();
  first.close();
  const store = openTrialStore({ fileSystem: memory });
  expect(statesOf(store).slice(0, 2)).toEqual(['cut', 'cut']);
  sealAll(store);
  expect(statesOf(store).slice(0, 2)).toEqual(['sealed', 'sealed']);
  // Nothing was written, and it was not for nothing all the same.
  store.close();
  expect(statesOf(openTrialStore({ fileSystem: memory })).slice(0, 2)).toEqual(['sealed', 'sealed']);
});

test('where keys are to be found through footers, no segment is without for a moment', () => {
  const store = filled({
    fileSystem: new MemoryFileSystem(),
    recordsSealedAtOnce: 0,
    indexMemoryBudget: 2 ** 16,
    orderedBytesMax: 0,
  });
  expect(statesOf(store)).toEqual(['sealed', 'sealed', 'active']);
});

test('what is mostly garbage is left to compaction, and a segment may go in the middle of it', () => {
  const memory = new MemoryFileSystem();
  const store = filled({ fileSystem: memory, recordsSealedAtOnce: 0, compaction: TRIAL_COMPACTION });
  const sealing = store.sealing;
  const [first, second] = store.stats().segments;
  expect(sealing.step()).toBe(true);
  for (let key = 0; key < 230; key += 1) store.apply([set(`key ${key}`, 10_000 + key, 9000)]);
  const pass = store.compactor.begin(true);
  while (pass.step());
  expect(pass.report.segmentsRemoved).toBeGreaterThan(1);
  while (sealing.step());
  const names = store.stats().segments.map(({ path }) => path);
  expect(names).not.toContain(first!.path);
  expect(names).not.toContain(second!.path);
  expect(store.read(utf8('key 0'))?.version).toBe(10_000);
});

test.for(['ENOSPC', 'EIO'])(
  'a segment whose footer fails with %s stays as it was, and writing continues',
  (code) => {
    const memory = new MemoryFileSystem();
    const fileSystem = new FaultyFileSystem(memory);
    const store = filled({ fileSystem, recordsSealedAtOnce: 0 });
    const { path, bytes } = store.stats().segments[0]!;
    fileSystem.plan({ at: 1, kinds: ['write'], code, effect: 'prefix', path: (written) => written === path });
    sealAll(store);
    expect(statesOf(store)).toEqual(['cut', 'sealed', 'active']);
    expect(memory.bytesOf(path).length).toBe(bytes);
    store.apply([set('after', 10_000)]);
    store.close();
    const again = openTrialStore({ fileSystem: memory });
    expect(again.read(utf8('after'))?.version).toBe(10_000);
    expect(again.read(utf8('key 0'))?.version).toBe(1);
    sealAll(again);
    expect(statesOf(again).slice(0, 2)).toEqual(['sealed', 'sealed']);
  },
);

test('a crash at a call to the disk is survived while segments are sealed, followed by writes, and compacted', () => {
  const run = new ScriptedRun('late sealing', { recordsSealedAtOnce: 0 }, 0, true);
  run.open();
  for (let round = 0; round < 3; round += 1) {
    run.apply([4 + round, 1300], [8, 100]);
    run.apply([5, 1300], [9 + round, 700]);
    run.commit(true);
    run.seal(5);
  }
  run.seal(100);
  run.compact(100);
  run.apply([7, 1300]);
  run.apply([6, 1300]);
  run.seal(100);
  run.close();
  run.open();
  run.seal(100);
  run.commit(true);
  run.requireSound();
  if (IS_FULL_SCALE) expect(run.states).toBeGreaterThan(run.calls);
});

test('its syncs run in the background, and it counts as sealed once they are done', async () => {
  const fileSystem = new LateSyncs();
  const store = filled({ fileSystem, recordsSealedAtOnce: 0 });
  fileSystem.direct.length = 0;
  let syncs = 0;
  for (;;) {
    const step = store.sealing.stepSoon();
    if (step === false) break;
    if (step === true) continue;
    syncs += 1;
    const { path } = store.stats().segments.find(({ state }) => state === 'cut')!;
    expect(fileSystem.late.map((sync) => sync.path)).toEqual([path]);
    fileSystem.land();
    await step;
  }
  expect([syncs >= 2, fileSystem.direct]).toEqual([true, []]);
  expect(statesOf(store)).toEqual(['sealed', 'sealed', 'active']);
});

test('a sync that fails late leaves the segment without a footer', async () => {
  const fileSystem = new LateSyncs();
  const store = filled({ fileSystem, recordsSealedAtOnce: 0 });
  for (let step = store.sealing.stepSoon(); step !== false; step = store.sealing.stepSoon()) {
    fileSystem.land(systemError('EIO', 'fdatasync', ''));
    await step;
  }
  expect(statesOf(store)).toEqual(['cut', 'cut', 'active']);
  expect(store.read(utf8('key 0'))?.version).toBe(1);
});
