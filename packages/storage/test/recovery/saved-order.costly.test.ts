/**
 * Proves that the keys of the ordered index survive with a checkpoint: an opened store reads them from there
 * and not from the log, knows what was written since, whatever happened while they were saved, and builds
 * them from the log where the file is missing or damaged, or was saved by a version whose files can have
 * wrong keys.
 */
import { scaled } from '@htkv/development/trials';
import { compareBytes, utf8 } from '@htkv/base';
import { toHex } from '@htkv/base/internal';
import type { LogStore, RecordWrite } from '@htkv/storage/internal';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { decodeFileHeader, fileHeaderLayout, FileKind, sealHeader } from '../../src/format/file-header.ts';
import { LayoutView } from '../../src/format/layout.ts';
import { decodeOrderHeader, ORDER_HEADER_BYTES } from '../../src/format/order.ts';
import { LeafWriter } from '../../src/index/ordered/key-tree/leaf-writer.ts';
import type { OrderProgress } from '../../src/index/ordered/order-progress.ts';
import type { SavableOrder } from '../../src/index/ordered/order-storage.ts';
import { OrderSave } from '../../src/checkpoint/order-save.ts';
import { DIRECTORY, openTrialStore } from '../trial-store.ts';

const ROOMY = {
  maxSegmentSize: 2 ** 20,
  memoryBudget: 2 ** 22,
  indexBytesMax: 2 ** 22,
  orderedBytesMax: 2 ** 24,
};
const EVERYTHING = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };

function open(fileSystem: MemoryFileSystem): LogStore {
  return openTrialStore({ ...ROOMY, fileSystem });
}

function set(name: string, version = 1): RecordWrite {
  return { type: 'set', key: utf8(name), value: new Uint8Array(20), version, timestamp: 0 };
}

function remove(name: string): RecordWrite {
  return { type: 'delete', key: utf8(name), version: 9, timestamp: 0 };
}

function text(keys: readonly Uint8Array[]): string[] {
  return keys.map((key) => new TextDecoder().decode(key));
}

/** The keys that exist, and all that the store has a record of. */
function listed(store: LogStore): string[][] {
  return [Infinity, 0].map((since) => text(store.collectKeys(EVERYTHING, false, 1_000_000, since)));
}

/** The file with the saved keys; undefined if there is none. */
function orderFile(fileSystem: MemoryFileSystem): string | undefined {
  return fileSystem
    .list(DIRECTORY)
    .map((name) => `${DIRECTORY}/${name}`)
    .find(
      (path) => decodeFileHeader(fileSystem.bytesOf(path), FileKind.order, ORDER_HEADER_BYTES).kind === 'ok',
    );
}

/** Changes a byte of the file with the saved keys, at `share` of its length. */
function damage(fileSystem: MemoryFileSystem, share: number): void {
  const path = orderFile(fileSystem)!;
  const bytes = fileSystem.bytesOf(path).length - ORDER_HEADER_BYTES;
  fileSystem.corrupt(path, ORDER_HEADER_BYTES + Math.floor(share * bytes), 1);
}

function saveCheckpoint(store: LogStore, between: () => void = () => undefined): void {
  for (const run = store.beginCheckpoint(); !run.step();) between();
}

test('keys are read from the file, and from the log after it', () => {
  const fileSystem = new MemoryFileSystem();
  const store = open(fileSystem);
  const names = Array.from({ length: 20_000 }, (_, index) => `key ${String(index).padStart(5, '0')}`);
  store.apply(names.map((name) => set(name)));
  store.apply(names.slice(0, 5000).map(remove));
  listed(store);
  saveCheckpoint(store);
  store.apply([set('new'), remove('key 07000'), set('key 00001', 10)]);
  store.commit(true);
  const expected = listed(store);
  expect(expected.map((keys) => keys.length)).toEqual([15_001, 20_001]);

  const copy = fileSystem.killed();
  const opened = open(copy);
  const reads = copy.counts.read;
  expect(listed(opened)).toEqual(expected);
  // The header, the directory, the blocks of both kinds, and nothing of the log.
  expect(copy.counts.read - reads).toBeLessThan(10);
});

test('only what is needed is read, also after new keys', () => {
  const fileSystem = new MemoryFileSystem();
  const store = open(fileSystem);
  store.apply(Array.from({ length: 10_000 }, (_, index) => set(`${index} ${'long'.repeat(8)}`)));
  listed(store);
  saveCheckpoint(store);
  store.apply(Array.from({ length: 10 }, (_, index) => set(`${index}`)));
  store.commit(true);
  const copy = fileSystem.killed();
  const opened = open(copy);
  const reads = copy.counts.read;
  const range = { ...EVERYTHING, lower: utf8('7') };
  expect(text(opened.collectKeys(range, false, 2, Infinity))).toEqual([
    '7',
    '7 longlonglonglonglonglonglonglong',
  ]);
  expect(copy.counts.read - reads).toBeLessThan(5);
  expect(listed(opened)[0]).toHaveLength(10_010);
});

test.for([false, true])(
  'keys that come, go and are listed between leaves that are not loaded yet; with damage: %s',
  (isDamaged) => {
    const random = new SeededRandom(`between saved leaves, ${isDamaged}`);
    const names = Array.from({ length: 9000 }, () => toHex(random.bytes(18)));
    const model = new Set<string>();
    let fileSystem = new MemoryFileSystem();
    let store = open(fileSystem);
    const write = (key: string, isThere: boolean): void => {
      store.apply([isThere ? set(key) : remove(key)]);
      if (isThere) model.add(key);
      else model.delete(key);
    };
    for (let round = 0; round < 5; round += 1) {
      while (model.size < 6000) write(random.pick(names), true);
      listed(store);
      saveCheckpoint(store);
      store.commit(true);
      fileSystem = fileSystem.killed();
      store = open(fileSystem);
      const blocksMax = 20 + random.below(80);
      for (let step = 0; step < blocksMax; step += 1) {
        if (isDamaged && step === 10) damage(fileSystem, random.next());
        if (random.chance(0.5)) write(random.pick(names), random.chance(0.5));
        if (random.chance(0.1)) store.advanceOrder(random.chance(0.5));
        if (!random.chance(0.3)) continue;
        let left = [...model].sort();
        // A whole stretch goes, so that leaves are joined with what is beside them.
        const from = random.below(left.length);
        for (const key of left.slice(from, from + random.pick([0, 0, 300]))) write(key, false);
        left = left.filter((key) => model.has(key));
        const bound = random.pick(left);
        const at = left.indexOf(bound);
        const upper = { ...EVERYTHING, upper: utf8(bound) };
        const behind = text(store.collectKeys({ ...EVERYTHING, lower: utf8(bound) }, false, 50, Infinity));
        expect(behind).toEqual(left.slice(at, at + 50));
        const before = text(store.collectKeys(upper, true, 50, Infinity));
        expect(before).toEqual(left.slice(Math.max(0, at - 49), at + 1).reverse());
      }
      if (random.chance(0.5)) expect(listed(store)[0]).toEqual([...model].sort());
    }
    expect(listed(store)[0]).toEqual([...model].sort());
  },
);

test('a store that was written to while they were saved has all keys, after any crash', () => {
  const random = new SeededRandom('saved in order');
  for (let round = 0; round < scaled(12, 2); round += 1) {
    const fileSystem = new MemoryFileSystem();
    const store = open(fileSystem);
    const write = (): void => {
      const name = `${random.below(6)}`.repeat(1 + random.below(4)) + random.below(3000);
      store.apply([random.chance(0.3) ? remove(name) : set(name)]);
    };
    for (let count = 0; count < 6000; count += 1) write();
    if (random.chance(0.8)) store.advanceOrder();
    if (random.chance(0.8)) listed(store);
    saveCheckpoint(store, () => {
      for (let count = random.below(300); count > 0; count -= 1) write();
      if (random.chance(0.3)) listed(store);
    });
    for (let count = random.below(300); count > 0; count -= 1) write();
    const crashed = fileSystem.crashed({ random, keep: random.chance(0.5) ? 'none' : 'random' });
    const opened = open(crashed);
    const keys = opened.allKeys().sort(compareBytes);
    const live = keys.filter((key) => opened.head(key)?.deleted === false);
    expect(listed(opened), `round ${round}`).toEqual([text(live), text(keys)]);
  }
});

test.for(['removed', 'damaged', 'cut off', 'of another checkpoint'] as const)(
  'without the file, which is %s, they are built from the log',
  (fault) => {
    const fileSystem = new MemoryFileSystem();
    const store = open(fileSystem);
    store.apply(Array.from({ length: 3000 }, (_, index) => set(`key ${index}`)));
    const expected = listed(store);
    saveCheckpoint(store);
    const other = fileSystem.bytesOf(orderFile(fileSystem)!).slice();
    store.apply([set('new')]);
    saveCheckpoint(store);
    const copy = fileSystem.killed();
    const path = orderFile(copy)!;
    if (fault === 'removed') copy.remove(path);
    if (fault === 'damaged') copy.corrupt(path, 1000, 1);
    if (fault === 'cut off') copy.replaceDurable(path, copy.bytesOf(path).slice(0, 5000));
    if (fault === 'of another checkpoint') copy.replaceDurable(path, other);
    expect(listed(open(copy))).toEqual(expected.map((keys) => [...keys, 'new'].sort()));
  },
);

test('a key that is set again while its leaf is not loaded is saved once', () => {
  const fileSystem = new MemoryFileSystem();
  const first = open(fileSystem);
  first.apply([set('a'), set('b'), set('c')]);
  listed(first);
  saveCheckpoint(first);
  first.close();
  const second = open(fileSystem);
  second.apply([remove('b'), set('b', 10)]);
  while (!second.advanceOrder());
  saveCheckpoint(second);
  expect(listed(open(fileSystem.killed()))[0]).toEqual(['a', 'b', 'c']);
});

/** Replaces the saved keys by `names`, in a file that is valid otherwise, without the feature bit for exact keys. */
function saveAsEarlierVersion(fileSystem: MemoryFileSystem, names: readonly string[]): void {
  const path = orderFile(fileSystem)!;
  const reading = decodeOrderHeader(fileSystem.bytesOf(path), fileSystem.bytesOf(path).length);
  if (reading.kind !== 'ok') throw new Error(reading.actual);
  const { header } = reading;
  const wrong: SavableOrder = {
    beginSave: () => header as unknown as OrderProgress,
    visitLeaves: (_begun, keySet, _after, visit) => {
      const leaves = new LeafWriter(visit);
      for (const name of keySet === 0 ? names : []) leaves.add(utf8(name), name.length);
      return leaves.finish();
    },
  };
  fileSystem.remove(path);
  const save = OrderSave.begin(
    { fileSystem, directory: DIRECTORY },
    wrong,
    header.identity,
    header.checkpointId,
  )!;
  while (!save.step());
  save.close();
  const bytes = fileSystem.bytesOf(path).slice();
  new LayoutView(fileHeaderLayout, bytes).set('featuresCompatible', 0);
  sealHeader(bytes.subarray(0, ORDER_HEADER_BYTES));
  fileSystem.replaceDurable(path, bytes);
}

test.for([
  ['a key that compaction has dropped', ['a', 'b', 'dropped']],
  ['a key too few', ['a']],
  ['a deleted key in place of a live one, so that all counts match', ['a', 'c']],
] as const)('the file of an earlier version is not used, and recovery says so: %s', ([, names]) => {
  const fileSystem = new MemoryFileSystem();
  const first = open(fileSystem);
  first.apply([set('a'), set('b'), remove('c')]);
  const expected = listed(first);
  saveCheckpoint(first);
  first.close();
  saveAsEarlierVersion(fileSystem, names);
  for (const readOnly of [true, false]) {
    const store = openTrialStore({ ...ROOMY, fileSystem, readOnly });
    expect(store.stats().recovery.orderRefusal).toMatch(/may have wrong keys/);
    expect(listed(store)).toEqual(expected);
    if (!readOnly) saveCheckpoint(store);
    store.close();
  }
  const repaired = open(fileSystem);
  expect([repaired.stats().recovery.orderRefusal, listed(repaired)]).toEqual([undefined, expected]);
});

test('keys that do not fit the memory for them are listed from the file, whatever changes', () => {
  const random = new SeededRandom('more keys than memory');
  const fileSystem = new MemoryFileSystem();
  const orderedBytesMax = 2 ** 19;
  const reopened = (files: MemoryFileSystem): LogStore =>
    openTrialStore({ ...ROOMY, orderedBytesMax, fileSystem: files });
  let store = reopened(fileSystem);
  const model = new Set<string>();
  let sorted: string[] = [];
  for (let round = 0; round < 150; round += 1) {
    const from = random.below(sorted.length + 1);
    const gone = sorted.slice(from, from + random.pick([0, 5, 300]));
    const added = Array.from({ length: 300 }, () => toHex(random.bytes(20)));
    store.apply([...gone.map(remove), ...added.map((name) => set(name))]);
    for (const name of gone) model.delete(name);
    for (const name of added) model.add(name);
    sorted = [...model].sort();
    if (store.isCheckpointDue) saveCheckpoint(store, () => void store.advanceOrder(random.chance(0.5)));
    if (round === 100) {
      store.commit(true);
      store = reopened(fileSystem.killed());
    }
    const [at, reverse] = [random.below(sorted.length), random.chance(0.5)];
    const range = { ...EVERYTHING, [reverse ? 'upper' : 'lower']: utf8(sorted[at]!) };
    const expected = reverse
      ? sorted.slice(Math.max(0, at - 499), at + 1).reverse()
      : sorted.slice(at, at + 500);
    expect(text(store.collectKeys(range, reverse, 500, Infinity)), `round ${round}`).toEqual(expected);
  }
  // The keys alone are larger than that.
  expect(sorted.length * 38).toBeGreaterThan(2 * orderedBytesMax);
  expect(store.stats().orderedBytes).toBeLessThanOrEqual(orderedBytesMax);
});

test('a new checkpoint replaces the file, and a store that never read a range has none', () => {
  const fileSystem = new MemoryFileSystem();
  const store = open(fileSystem);
  store.apply([set('a')]);
  saveCheckpoint(store);
  expect(orderFile(fileSystem)).toBeUndefined();
  listed(store);
  const files = [1, 2].map(() => {
    saveCheckpoint(store);
    return orderFile(fileSystem);
  });
  expect(new Set(files).size).toBe(2);
  expect(fileSystem.list(DIRECTORY).filter((name) => name.startsWith('checkpoint'))).toHaveLength(2);
  store.close();
  const opened = open(fileSystem);
  expect(orderFile(fileSystem)).toBe(files[1]);
  expect(listed(opened)).toEqual([['a'], ['a']]);
});
