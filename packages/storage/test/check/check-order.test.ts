/** Proves that a check of the store finds a key that ranges do not show, and damage to the file with the keys in order. */
import { utf8 } from '@htkv/base';
import { MemoryFileSystem } from '@htkv/storage/testing';
import type { LogStore } from '@htkv/storage';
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
  const { ordered } = shared.parts().index;
  ordered.remove(utf8('key 7'));
  expect(findingsOf(store)).toEqual([['/data', '100 keys in order', '99']]);
  // The end of the log is read again after this, which finds the key.
  ordered.rollBack(utf8('key 700'), undefined, countedRecord(false, undefined, undefined), Infinity);
  expect(findingsOf(store)).toEqual([['/data', '100 keys in order', '101, 1 of which do not exist']]);
  ordered.remove(utf8('key 7'));
  expect(findingsOf(store)).toEqual([['/data', '100 keys in order', '100, 1 of which do not exist']]);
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
