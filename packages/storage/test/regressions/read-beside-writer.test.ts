/**
 * A store was opened for reading while another process wrote to it. Between listing the directory and reading
 * the log the writer added a value with a file of its own, and the reader called the store damaged, because a
 * proven record pointed to a file that its list did not have. Likewise when a manifest that was listed had
 * been replaced by then, or completed. A reader scans the directory again before it reports damage.
 */
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SteppedCommitRunner } from '../commit/stepped-commit-runner.ts';
import { openTrialStore } from '../trial-store.ts';

function set(store: LogStore, name: string, bytes: number): void {
  const value = new Uint8Array(bytes);
  store.apply([
    { type: 'set', key: utf8(name), value, version: store.progress.lastSequence + 1, timestamp: 0 },
  ]);
  store.commit(true);
}

test.for([
  ['a value file that came meanwhile', 'segment-', [40_000, 10]],
  ['segments and manifests that came and went meanwhile', 'manifest-', [3000, 3000, 3000]],
] as const)('%s is no damage', ([, name, sizes]) => {
  const memory = new MemoryFileSystem();
  const writer = openTrialStore({ fileSystem: memory });
  set(writer, 'first', 10);
  let isFirst = true;
  const fileSystem = new FaultyFileSystem(memory, {
    onCall: (kind, path) => {
      if (!isFirst || kind !== 'open' || !path.includes(name)) return;
      isFirst = false;
      sizes.forEach((bytes, index) => set(writer, `meanwhile ${index}`, bytes));
    },
  });
  const reader = openTrialStore({ fileSystem, readOnly: true });
  expect(isFirst).toBe(false);
  expect(reader.read(utf8('first'))?.version).toBe(1);
  expect(reader.progress.lastSequence).toBe(writer.progress.lastSequence);
  reader.close();
  writer.close();
  expect(memory.openFileCount).toBe(0);
});

test('a manifest that was completed meanwhile is no damage', () => {
  const memory = new MemoryFileSystem();
  const before = openTrialStore({ fileSystem: memory });
  set(before, 'first', 10);
  before.close();
  const writer = openTrialStore({
    fileSystem: memory,
    startCommitRunner: (shared, onDone) => new SteppedCommitRunner(memory, shared, onDone),
  });
  // Its manifest is written now, and counts from its commit on.
  writer.apply([{ type: 'set', key: utf8('second'), value: utf8('2'), version: 2, timestamp: 0 }]);
  const fileSystem = new FaultyFileSystem(memory, {
    onCall: (kind, path) => {
      if (kind === 'open' && path.includes('segment-')) writer.commit(true);
    },
  });
  const reader = openTrialStore({ fileSystem, readOnly: true });
  expect(reader.read(utf8('second'))?.version).toBe(2);
  reader.close();
  writer.close();
});
