/**
 * Proves that value files that do not record their write, as older versions wrote them, are also removed once
 * they are not needed. The engine's tests of compaction cover that they are removed automatically, and what
 * keeps them.
 */
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { decodeValueHeader, encodeValueHeader, VALUE_HEADER_BYTES } from '../../src/format/value-header.ts';
import { set } from '../threads/repair-scripts.ts';
import { DIRECTORY, openTrialStore } from '../trial-store.ts';

const VALUE_BYTES = 40_000;

/** A store that was closed, with three large values of which the last is needed, and their files as older versions wrote them. */
function olderStore(): MemoryFileSystem {
  const disk = new MemoryFileSystem();
  const store = openTrialStore({ fileSystem: disk, maxSegmentSize: 2 ** 20 });
  for (let version = 1; version <= 3; version += 1) store.apply([set('large', version, VALUE_BYTES)]);
  store.apply([set('other', 4, VALUE_BYTES)]);
  store.close();
  for (const path of valuePaths(disk)) {
    const bytes = disk.bytesOf(path);
    const reading = decodeValueHeader(bytes.subarray(0, VALUE_HEADER_BYTES));
    if (reading.kind !== 'ok') throw new Error(reading.actual);
    bytes.set(encodeValueHeader({ ...reading.header, write: undefined }));
    disk.replaceDurable(path, bytes);
  }
  return disk;
}

function valuePaths(disk: MemoryFileSystem): string[] {
  const names = disk.list(DIRECTORY).filter((name) => name.startsWith('value-'));
  return names.map((name) => disk.join(DIRECTORY, name));
}

function compact(store: LogStore): void {
  const pass = store.compactor.begin(true);
  while (pass.step());
}

test('value files that do not record their write are identified through the log', () => {
  const disk = olderStore();
  const store = openTrialStore({ fileSystem: disk, maxSegmentSize: 2 ** 20 });
  expect(valuePaths(disk)).toHaveLength(4);
  compact(store);
  expect(valuePaths(disk)).toHaveLength(2);
  for (const key of ['large', 'other']) expect(store.read(utf8(key))?.value).toHaveLength(VALUE_BYTES);
  store.close();
});
