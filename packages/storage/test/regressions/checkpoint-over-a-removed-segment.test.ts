/**
 * A checkpoint was once used although compaction had removed a segment that was written while it was made. The chain of
 * one key's records was broken, a new key was missing, the count of keys was right, and an old value came back.
 */
import { utf8 } from '@htkv/base';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { set } from '../threads/repair-scripts.ts';
import { openTrialStore } from '../trial-store.ts';

test('a checkpoint needs every segment from its begin to its end', () => {
  const memory = new MemoryFileSystem();
  const store = openTrialStore({ fileSystem: memory });
  store.apply([set('changed', 1, 10), set('lasting', 2, 3000)]);
  const run = store.beginCheckpoint();
  while (!run.commitsNext) run.step();
  store.apply([set('changed', 3, 3000), set('new', 4, 10)]);
  store.apply([set('changed', 5, 3000)]);
  while (!run.step());
  const pass = store.compactor.begin(false);
  while (pass.step());
  expect(store.stats().segments.map(({ segmentId }) => segmentId)).toEqual([1, 3]);
  // A close would take another checkpoint.
  store.commit(true);
  const again = openTrialStore({ fileSystem: memory.killed() });
  expect(again.head(utf8('changed'))?.version).toBe(5);
  expect(again.report.checkpointRefusal).toContain('a segment is gone');
});
