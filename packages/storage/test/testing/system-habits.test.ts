/** Proves that the file system in memory has the habits of the system that it is asked for, also after a crash. */
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

function diskOf(system: 'macos' | 'windows'): MemoryFileSystem {
  const disk = new MemoryFileSystem(1, system);
  disk.makeDirectory('/store');
  return disk;
}

const storeFiles = (disk: MemoryFileSystem): string[] =>
  disk.list('/store').filter((name) => name.length === 1);
const crashed = (disk: MemoryFileSystem): MemoryFileSystem =>
  disk.crashed({ random: new SeededRandom('crash'), keep: 'none' });

test.for(['macos', 'windows'] as const)('on %s, names have no case, and the system adds files', (system) => {
  const disk = crashed(diskOf(system));
  expect(disk.list('/STORE')).toHaveLength(2);
  disk.create('/store/A').close();
  expect(() => disk.create('/store/a')).toThrow('EEXIST');
  expect(storeFiles(disk)).toEqual(['A']);
  disk.remove('/store/a');
  expect(storeFiles(disk)).toEqual([]);
});

test('on Windows, a name is made durable by the sync of any file, and not by that of its directory', () => {
  const disk = diskOf('windows');
  const file = disk.create('/store/a');
  disk.create('/store/b').close();
  disk.syncDirectory('/store');
  expect(storeFiles(crashed(disk))).toEqual([]);
  file.sync();
  expect(storeFiles(crashed(disk))).toEqual(['a', 'b']);
});

test('on Windows, a removed file keeps its name while it is open', () => {
  const disk = diskOf('windows');
  const file = disk.create('/store/a');
  disk.remove('/store/a');
  expect(storeFiles(disk)).toEqual(['a']);
  expect(() => disk.open('/store/a', 'read')).toThrow('EPERM');
  expect(() => disk.create('/store/a')).toThrow('EPERM');
  expect(storeFiles(disk.killed())).toEqual([]);
  file.close();
  expect(storeFiles(disk)).toEqual([]);
});
