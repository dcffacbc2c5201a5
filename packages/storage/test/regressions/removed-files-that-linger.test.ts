/** Proves that a store opens, and is written, while Windows still lists the files that it has removed, since something has them open. */
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { set } from '../threads/repair-scripts.ts';
import { DIRECTORY, openTrialStore } from '../trial-store.ts';

function replaceEveryFile(store: LogStore, version: number): void {
  store.apply([set('large', version, 50_000 + version)]);
  store.commit(true);
  for (const pass = store.compactor.begin(true, { isWhole: true }); pass.step(););
  for (const run = store.beginCheckpoint(); !run.step(););
}

test.for(['segment', 'value', 'checkpoint', 'manifest'])('a store opens beside a removed %s', (kind) => {
  const fileSystem = new MemoryFileSystem(1, 'windows');
  const first = openTrialStore({ fileSystem });
  replaceEveryFile(first, 1);
  const paths = fileSystem
    .list(DIRECTORY)
    .filter((name) => name.startsWith(kind))
    .map((name) => `${DIRECTORY}/${name}`);
  for (const path of paths) fileSystem.open(path, 'read');
  replaceEveryFile(first, 2);
  first.close();
  expect(() => fileSystem.open(paths[0]!, 'read')).toThrow(/EPERM/);

  const second = openTrialStore({ fileSystem });
  expect(second.read(utf8('large'))?.value).toHaveLength(50_002);
  replaceEveryFile(second, 3);
  expect(second.read(utf8('large'))?.value).toHaveLength(50_003);
});
