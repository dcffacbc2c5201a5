/**
 * A checkpoint during writes saves the ordered index only as far as it is built. A close soon after it took no other one, so
 * nothing knew the keys of a block that was lost later, and all ranges failed.
 */
import { utf8 } from '@htkv/base';
import { beginProvisionalCheckpoint, type LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { openTrialStore, withTrialStore } from '../trial-store.ts';

/** Returns the id of the checkpoint that was taken before closing. */
function loadAndClose(fileSystem: MemoryFileSystem, beforeCheckpoint: (store: LogStore) => void): number {
  const store = openTrialStore({ fileSystem });
  for (let version = 1; version <= 100; version += 1)
    store.apply([{ type: 'set', key: utf8(`key ${version}`), value: utf8('value'), version, timestamp: 0 }]);
  beforeCheckpoint(store);
  const run = beginProvisionalCheckpoint(store);
  while (!run.step());
  store.close();
  return run.result!.checkpointId;
}

test('closing saves the keys that the ordered index lacked at the last checkpoint', () => {
  const fileSystem = new MemoryFileSystem();
  loadAndClose(fileSystem, () => undefined);
  withTrialStore({ fileSystem }, (store) => expect(store.context.index.ordered.isLagging).toBe(false));
});

test('closing takes no other checkpoint if the last one has all keys', () => {
  const fileSystem = new MemoryFileSystem();
  const checkpointId = loadAndClose(fileSystem, (store) => {
    while (!store.advanceOrder());
  });
  withTrialStore({ fileSystem }, (store) => expect(store.report.checkpointId).toBe(checkpointId));
});
