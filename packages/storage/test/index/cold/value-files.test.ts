/** Proves that the files of replaced values are removed, and no others, although the index has evicted their keys. */
import { utf8 } from '@htkv/base';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { set } from '../../threads/repair-scripts.ts';
import { DIRECTORY, openTrialStore } from '../../trial-store.ts';
import { COLD_OPTIONS } from './cold-trial.ts';

test('a replaced value is removed although its segment stays', () => {
  const memory = new MemoryFileSystem();
  const store = openTrialStore({ ...COLD_OPTIONS, fileSystem: memory });
  const evict = (prefix: string): void => {
    for (let key = 0; key < 600; key += 1) store.apply([set(`${prefix} ${key}`, 1, 40)]);
  };
  store.apply([set('kept', 1, 40_000), set('evicted again', 1, 40_000), set('in the table', 1, 40_000)]);
  evict('first');
  store.apply([set('evicted again', 2, 40_000)]);
  evict('second');
  store.apply([set('in the table', 2, 10)]);
  const pass = store.compactor.begin(true);
  while (pass.step());
  expect(pass.report.segmentsRemoved).toBe(0);
  expect(memory.list(DIRECTORY).filter((name) => name.startsWith('value'))).toHaveLength(2);
  expect(['kept', 'evicted again'].map((key) => store.read(utf8(key))?.value.length)).toEqual([
    40_000, 40_000,
  ]);
});
