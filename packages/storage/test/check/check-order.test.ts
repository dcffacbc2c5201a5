/**
 * Proves that a check of the store finds a key that ranges do not show, and damage to the saved ordered
 * index.
 */
import { utf8 } from '@htkv/base';
import { MemoryFileSystem } from '@htkv/storage/testing';
import type { LogStore } from '@htkv/storage/internal';
import { expect, test } from 'vitest';

import { countedRecord } from '../../src/index/expiry/key-counts.ts';
import { SharedStoreTemplate } from '../threads/shared-store.ts';
import { set } from '../threads/repair-scripts.ts';
import { openTrialStore } from '../trial-store.ts';

const EVERYTHING = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };

function findingsOf(store: LogStore): (readonly string[])[] {
  const check = store.check();
  while (check.step() !== undefined);
  return check.report!.findings.map(({ path, expected, actual }) => [path, expected, actual]);
}

function fill(store: LogStore): void {
  for (let key = 0; key < 100; key += 1) store.apply([set(`key ${key}`, key + 1)]);
  store.collectKeys(EVERYTHING, false, 1);
}

test('a key that ranges do not show, and one that does not exist', () => {
  const shared = new SharedStoreTemplate({ maxSegmentSize: 2 ** 20 }, fill).copy();
  const { store } = shared.join();
  expect(findingsOf(store)).toEqual([]);
  const { ordered } = shared.context().index;
  const lose = (): void => ordered.remove(utf8('key 7'), undefined);
  const invent = (): void => {
    ordered.rollBack(utf8('key 700'), undefined, countedRecord(false, undefined, undefined), Infinity);
    // The end of the log is read again after a rollback, which would find a key that was lost.
    store.collectKeys(EVERYTHING, false, 1);
  };
  for (const [faults, actual] of [
    [[lose], '99'],
    [[invent], '101, 1 of which do not exist'],
    [[invent, lose], '100, 1 of which do not exist'],
  ] as const) {
    for (const fault of faults) fault();
    expect(findingsOf(store)).toEqual([['/data', '100 keys in order', actual]]);
    // The check has made the ordered index be rebuilt.
    expect([store.collectKeys(EVERYTHING, false, 1000).length, findingsOf(store)]).toEqual([100, []]);
  }
});

test('damage to the saved keys', () => {
  const fileSystem = new MemoryFileSystem();
  const store = openTrialStore({ fileSystem, maxSegmentSize: 2 ** 20 });
  fill(store);
  const run = store.beginCheckpoint();
  while (!run.step());
  expect(findingsOf(store)).toEqual([]);
  const path = fileSystem
    .list('/data')
    .map((name) => `/data/${name}`)
    .findLast((each) => each.includes('checkpoint'))!;
  fileSystem.corrupt(path, 300, 1);
  expect(findingsOf(store)).toEqual([
    [path, 'a block of keys that matches its checksum', 'another checksum'],
  ]);
});
