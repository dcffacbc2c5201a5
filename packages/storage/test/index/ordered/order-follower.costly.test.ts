/**
 * Proves that keys which are collected from a long part of the log, and only added or removed at its end, are right
 * whatever happens to them in between.
 */
import { utf8 } from '@htkv/base';
import type { LogStore, RecordWrite } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { openTrialStore } from '../../trial-store.ts';

const EVERYTHING = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };
/** Their deletes alone make a long part of the log. */
const NAMES = Array.from({ length: 6000 }, (_, index) => `key ${(index * 7919) % 6000}`);

/** Writes compact too; within the grace they drop nothing. */
const GRACE_MS = 1000;

function set(name: string, expiresAt?: number): RecordWrite {
  return { type: 'set', key: utf8(name), value: Uint8Array.of(1), version: 1, timestamp: 0, expiresAt };
}

function remove(name: string): RecordWrite {
  return { type: 'delete', key: utf8(name), version: 2, timestamp: 0 };
}

function open(): LogStore {
  return openTrialStore({
    fileSystem: new MemoryFileSystem(),
    maxSegmentSize: 2 ** 17,
    memoryBudget: 2 ** 22,
    indexBytesMax: 2 ** 20,
    orderedBytesMax: 2 ** 22,
    compaction: { garbageRatio: 0.1, tombstoneGraceMs: GRACE_MS },
  });
}

function keysSince(store: LogStore, sequence: number): string[] {
  return store.collectKeys(EVERYTHING, false, 100_000, sequence).map((key) => new TextDecoder().decode(key));
}

/** Calls `meanwhile` after each number of steps that following the log can take, each time with a new store. */
function afterEachStep(prepare: (store: LogStore) => void, meanwhile: (store: LogStore) => void): void {
  for (let steps = 0, isComplete = false; !isComplete; steps += 1) {
    const store = open();
    prepare(store);
    store.commit(true);
    for (let step = 0; step < steps && !isComplete; step += 1) isComplete = store.advanceOrder();
    meanwhile(store);
    if (isComplete) expect(steps).toBeGreaterThan(8);
  }
}

function deleteAll(store: LogStore): void {
  for (const name of NAMES) store.apply([set(name)]);
  while (!store.advanceOrder());
  for (const name of NAMES) store.apply([remove(name)]);
}

function compact(store: LogStore): number {
  store.noteTime(100 * GRACE_MS);
  const pass = store.compactor.begin(true);
  while (pass.step());
  return pass.report.keysDropped;
}

test('a deleted key that is set again stays, and the others are listed for older snapshots', () => {
  const again = NAMES.filter((_, index) => index % 50 === 0).sort();
  afterEachStep(deleteAll, (store) => {
    for (const name of again) store.apply([set(name)]);
    expect(keysSince(store, Number.POSITIVE_INFINITY)).toEqual(again);
    expect(keysSince(store, NAMES.length)).toEqual(NAMES.toSorted());
  });
});

test('a key that is overwritten while keys are collected is listed once', () => {
  const setAll = (store: LogStore): void => {
    for (const name of NAMES) store.apply([set(name)]);
  };
  afterEachStep(setAll, (store) => {
    for (const name of NAMES.slice(0, 500)) store.apply([set(name)]);
    expect(keysSince(store, Number.POSITIVE_INFINITY)).toEqual(NAMES.toSorted());
  });
});

test('deleted keys are listed for older snapshots, also if only a part of a leaf is removed', () => {
  const store = open();
  for (const name of [...NAMES, ...NAMES.map((each) => `${each} stays`)]) store.apply([set(name)]);
  while (!store.advanceOrder());
  const before = store.progress.lastSequence;
  const all = keysSince(store, before);
  for (const name of NAMES) store.apply([remove(name)]);
  expect(keysSince(store, Number.POSITIVE_INFINITY)).toEqual(all.filter((name) => name.endsWith('stays')));
  expect(keysSince(store, before)).toEqual(all);
});

test('a key whose delete compaction has dropped is in no list', () => {
  afterEachStep(deleteAll, (store) => {
    expect(compact(store)).toBeGreaterThan(NAMES.length / 2);
    expect(keysSince(store, Number.POSITIVE_INFINITY)).toEqual([]);
    expect(keysSince(store, 0)).toHaveLength(store.allKeys().length);
  });
});

test('an expired key that compaction has dropped is in no list', () => {
  const expireAll = (store: LogStore): void => {
    for (const name of NAMES) store.apply([set(name, 1)]);
    store.noteTime(10);
  };
  afterEachStep(expireAll, (store) => {
    expect(compact(store)).toBeGreaterThan(NAMES.length / 2);
    expect(keysSince(store, 0)).toHaveLength(store.allKeys().length);
  });
});
