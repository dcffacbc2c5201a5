/**
 * Compaction once took system keys for user keys: it miscounted those that expire, and lost those that were
 * evicted.
 */
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { COLD_OPTIONS } from '../index/cold/cold-trial.ts';
import { set } from '../threads/repair-scripts.ts';
import { openTrialStore } from '../trial-store.ts';

function rewriteAll(store: LogStore): void {
  const pass = store.compactor.begin(true, { isWhole: true });
  while (pass.step());
}

test('a system key that was copied expires in its own key space', () => {
  const store = openTrialStore({ fileSystem: new MemoryFileSystem() });
  store.apply([set('user', 1), { ...set('answer', 2, 10, 100), system: true }]);
  rewriteAll(store);
  expect([store.liveKeys(99), store.liveKeys(99, true)]).toEqual([1, 1]);
  expect([store.liveKeys(100), store.liveKeys(100, true)]).toEqual([1, 0]);
});

test('a system key that the index has evicted is copied', () => {
  const store = openTrialStore({ ...COLD_OPTIONS, fileSystem: new MemoryFileSystem() });
  store.apply([{ ...set('setting', 1), system: true }]);
  for (let key = 0; key < 600; key += 1) store.apply([set(`key ${key}`, key + 2, 40)]);
  expect(store.stats().coldIndex?.coldKeys).toBeGreaterThan(200);
  rewriteAll(store);
  expect(store.system.view.head(utf8('setting'))).toMatchObject({ version: 1 });
});
