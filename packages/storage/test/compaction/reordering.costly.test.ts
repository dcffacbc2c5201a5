/**
 * Proves that rewriting a store in key order makes ranges take one read, and loses nothing: not beside writes of another thread,
 * snapshots and crashes, nor if the device fills up at any step.
 */
import { compareBytes, errorCode, utf8 } from '@htkv/base';
import type { CompactionReport, LogStore, RecordWrite } from '@htkv/storage/internal';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { EVERY_KEY } from '../../src/index/ordered/key-tree/key-range.ts';
import { collidingKeys } from '../colliding-keys.ts';
import { SharedStoreTemplate } from '../threads/shared-store.ts';
import { openTrialStore } from '../trial-store.ts';

const KEYS = 3000;
const SEGMENT_BYTES = 2 ** 16;
const OPTIONS = { maxSegmentSize: SEGMENT_BYTES, indexBytesMax: 2 ** 20, orderedBytesMax: 2 ** 22 };

const nameOf = (index: number): string => `key ${String(index).padStart(5, '0')}`;

/** The version of each key. Every fifth one is a system key, and every seventh has an expiry time. */
class Model {
  readonly #versions = new Map<number, number>();
  #version = 0;

  write(store: LogStore, index: number, isDelete = false): void {
    const version = (this.#version += 1);
    const common = { key: utf8(nameOf(index)), version, timestamp: 0, system: index % 5 === 0 || undefined };
    const value = utf8(`${index} ${version}`.padEnd(400));
    const expiresAt = index % 7 === 0 ? 10 ** 9 : undefined;
    const write: RecordWrite = isDelete
      ? { ...common, type: 'delete' }
      : { ...common, type: 'set', value, expiresAt };
    store.apply([write]);
    if (isDelete) this.#versions.delete(index);
    else this.#versions.set(index, version);
  }

  fill(store: LogStore): this {
    for (let index = 0; index < KEYS; index += 1) this.write(store, (index * 1237) % KEYS);
    store.commit(true);
    return this;
  }

  get contents(): string[] {
    return [...this.#versions].map(([index, version]) => `${index} ${version}`).sort();
  }
}

function contentsOf(store: LogStore, upTo = Infinity): string[] {
  return ([undefined, true] as const)
    .flatMap((system) => {
      const entries = store.collectEntries({ ...EVERY_KEY, system }, false, 2 * KEYS, { values: true, upTo });
      return entries.values.map((value) => new TextDecoder().decode(value).trimEnd());
    })
    .sort();
}

function reorder(store: LogStore, afterStep?: (step: number) => void): CompactionReport {
  const pass = store.compactor.beginReordering();
  for (let step = 0; pass.step(); step += 1) afterStep?.(step);
  return pass.report;
}

/** The reads for the first 50 keys of each key space, which are no longer in memory. */
function readsOf(store: LogStore): number {
  const before = store.stats().coldReads;
  for (const system of [undefined, true] as const)
    store.collectEntries({ ...EVERY_KEY, system }, false, 50, true);
  return store.stats().coldReads - before;
}

test('ranges take a read or two, the log has its old size, and a repetition copies little', () => {
  const store = openTrialStore({ ...OPTIONS, fileSystem: new MemoryFileSystem() });
  const model = new Model().fill(store);
  const { logBytes } = store.stats();
  expect(readsOf(store)).toBeGreaterThan(30);
  let peakBytes = 0;
  const report = reorder(store, () => (peakBytes = Math.max(peakBytes, store.stats().logBytes)));
  expect(report).toMatchObject({ isReordered: true, damages: [] });
  expect(report.bytesReclaimed).toBeLessThan(logBytes / 20);
  expect(peakBytes).toBeLessThan(2 * logBytes + 3 * SEGMENT_BYTES);
  expect(store.stats().logBytes).toBeLessThan(1.05 * logBytes);
  expect(readsOf(store)).toBeLessThanOrEqual(4);
  expect(contentsOf(store)).toEqual(model.contents);
  // The last, short segment may have been compacted for its padding, which puts expiring records first.
  expect(reorder(store).recordsRelocated).toBeLessThan(KEYS / 20);
});

test.for([1, 2, 3])('nothing is lost beside another thread, a snapshot and crashes: seed %s', (seed) => {
  const random = new SeededRandom(`reordering, ${seed}`);
  const model = new Model();
  const shared = new SharedStoreTemplate(OPTIONS, (first) => void model.fill(first)).copy();
  const [store, other] = [shared.join().store, shared.join().store];
  const before = model.contents;
  const snapshot = seed === 1 ? other.snapshot(0) : undefined;
  let rival = other.compactor.begin(true);
  let next = KEYS;
  const report = reorder(store, () => {
    for (let count = random.below(8); count > 0; count -= 1)
      model.write(other, random.below(KEYS), random.chance(0.2));
    model.write(other, (next += 1));
    if (seed === 2 && !rival.step()) rival = other.compactor.begin(true);
    if (!random.chance(0.03)) return;
    expect(contentsOf(other)).toEqual(model.contents);
    other.commit(true);
    const fileSystem = shared.disk.crashed({ random, keep: 'random' });
    expect(contentsOf(openTrialStore({ ...OPTIONS, fileSystem }))).toEqual(model.contents);
  });
  expect(report).toMatchObject({ isReordered: true, damages: [] });
  expect(contentsOf(other)).toEqual(model.contents);
  if (snapshot !== undefined) expect(contentsOf(other, snapshot.sequence)).toEqual(before);
});

test('without space for a second copy, it is refused before it writes', () => {
  const fileSystem = new MemoryFileSystem();
  const store = openTrialStore({ ...OPTIONS, fileSystem });
  new Model().fill(store);
  fileSystem.capacity = 2 * fileSystem.usedBytes;
  let missingBytes = 0;
  try {
    reorder(store);
  } catch (error) {
    expect(errorCode(error)).toBe('STORAGE_NO_SPACE');
    ({ missingBytes } = (error as { details: { missingBytes: number } }).details);
  }
  expect([missingBytes > 0, store.stats().compaction.bytesRelocated, store.space.isOut]).toEqual([
    true,
    0,
    false,
  ]);
  fileSystem.capacity += missingBytes;
  expect(reorder(store).isReordered).toBe(true);
});

test('if the device fills up at some step, it stops or fails, and can be repeated', () => {
  const outcomes = new Set<unknown>();
  for (let fullAt = 0; !outcomes.has(true); fullAt += 9) {
    const fileSystem = new MemoryFileSystem();
    const store = openTrialStore({ ...OPTIONS, fileSystem, ballastBytes: 2 ** 30 });
    const model = new Model().fill(store);
    while (store.withLock(() => store.space.grow()));
    try {
      const { isReordered } = reorder(store, (step) => {
        if (step === fullAt) fileSystem.capacity = fileSystem.usedBytes + (fullAt % 2) * 3 * SEGMENT_BYTES;
      });
      outcomes.add(isReordered);
    } catch (error) {
      outcomes.add(errorCode(error));
    }
    expect(contentsOf(store)).toEqual(model.contents);
    const disk = fileSystem.killed();
    disk.capacity = Infinity;
    const reopened = openTrialStore({ ...OPTIONS, fileSystem: disk });
    expect(reorder(reopened).isReordered).toBe(true);
    expect(contentsOf(reopened)).toEqual(model.contents);
  }
  expect(outcomes).toEqual(new Set(['STORAGE_NO_SPACE', false, true]));
});

test('long records and keys with the same hash are put in order too, and a damaged record is not copied', () => {
  const fileSystem = new MemoryFileSystem();
  const store = openTrialStore({ ...OPTIONS, fileSystem, maxSegmentSize: 2 ** 20 });
  const names = Array.from({ length: 100 }, (_, index) => utf8(nameOf(index)));
  const keys = [...names, ...collidingKeys(store, 1)[0]!].sort(compareBytes);
  for (const [index, key] of keys.toReversed().entries())
    store.apply([{ type: 'set', key, value: new Uint8Array(30_000).fill(index), version: 1, timestamp: 0 }]);
  store.commit(true);
  while (!store.advanceOrder());
  const { path } = store.stats().segments[0]!;
  fileSystem.corrupt(path, Buffer.from(fileSystem.bytesOf(path)).indexOf(nameOf(90)) + 1000, 1);
  const { damages } = reorder(store);
  expect(damages.map(({ details }) => details['path'])).toEqual([path]);
  const addresses: number[] = [];
  for (const [index, key] of keys.toReversed().entries()) {
    if (key === keys.at(-10)) expect(() => store.read(key)).toThrow('checksum');
    else {
      expect(store.read(key)?.value).toEqual(new Uint8Array(30_000).fill(index));
      addresses.push(store.context.index.find(key, undefined));
    }
  }
  // The last pass may move a segment of copies as a whole.
  expect(addresses.filter((address, index) => address < addresses[index + 1]!).length).toBeLessThan(2);
});

test('short records, which are read in groups, are put in order although their keys share a hash', () => {
  const store = openTrialStore({ ...OPTIONS, fileSystem: new MemoryFileSystem() });
  const keys = collidingKeys(store, 3).flat().sort(compareBytes);
  for (const key of keys.toReversed())
    store.apply([{ type: 'set', key, value: key, version: 1, timestamp: 0 }]);
  new Model().fill(store);
  reorder(store);
  expect(keys.map((key) => store.read(key)?.value)).toEqual(keys);
  const addresses = keys.map((key) => store.context.index.find(key, undefined));
  expect(addresses).toEqual(addresses.toSorted((left, right) => left - right));
});
