/**
 * After opening, preloaded pages follow the page of the tail in the order of eviction. A batch that needed more than the
 * free frames could evict none of them, and ended all writing with a violated invariant.
 */
import { utf8 } from '@htkv/base';
import type { RecordWrite } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { openTrialStore } from '../trial-store.ts';

const OPTIONS = { memoryBudget: 2 ** 20, maxSegmentSize: 2 ** 23 };

function sets(prefix: string, count: number): RecordWrite[] {
  return Array.from({ length: count }, (_, index) => {
    const value = new Uint8Array(30_000).fill(index);
    return { type: 'set', key: utf8(`${prefix} ${index}`), value, version: 1, timestamp: 0 };
  });
}

test('a batch of half the memory is written after the log was preloaded', () => {
  const fileSystem = new MemoryFileSystem();
  const first = openTrialStore({ ...OPTIONS, fileSystem });
  for (const write of sets('old', 41)) first.apply([write]);
  for (const run = first.beginCheckpoint(); !run.step(););
  first.close();
  const store = openTrialStore({ ...OPTIONS, fileSystem });
  for (const preload = store.preload(); preload.step(2 ** 20););
  store.apply(sets('new', 16));
  store.commit(true);
  expect(store.stats().residentBytes).toBe((7 / 8) * OPTIONS.memoryBudget);
  const reopened = openTrialStore({ ...OPTIONS, fileSystem: fileSystem.killed() });
  for (const each of [store, reopened]) {
    expect([each.read(utf8('old 40'))?.value[0], each.read(utf8('new 15'))?.value[0]]).toEqual([40, 15]);
  }
});
