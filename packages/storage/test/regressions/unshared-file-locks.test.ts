/**
 * Two containers wrote to one store in a shared folder that granted its file lock to both. Proves that a live holder keeps every other
 * writer out when no lock of the kernel does, for each pair of places and mounts; and that a program's exit still frees the store.
 */
import { spawnSync } from 'node:child_process';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { lockDirectory, machineContext, type LockContext } from '../../src/fs/lock/directory-lock.ts';
import type { DirectoryPlace } from '../../src/fs/lock/node-directory-place.ts';
import type { ProcessIdentity } from '../../src/fs/lock/node-process-identity.ts';

const FIRST = { pid: 1, host: 'one', startTime: '1', bootId: 'a', pidNamespace: '1', networkNamespace: '1' };
const SECONDS = {
  'the same process': FIRST,
  'another process': { ...FIRST, pid: 2 },
  'a container on the same network': { ...FIRST, pidNamespace: '2' },
  'another container': { ...FIRST, pidNamespace: '2', networkNamespace: '2' },
  'another machine': { ...FIRST, bootId: 'b' },
};
const DISK = { name: 'htkv-directory-1-7', isLocal: true };
const FOLDER = { name: 'htkv-directory-2-7', isLocal: false };
const MOUNTS = [
  DISK,
  FOLDER,
  { ...FOLDER, name: 'htkv-directory-3-7' },
  { ...FOLDER, name: 'htkv-directory-4-9' },
];
const LOCKED: unknown = expect.objectContaining({ code: 'STORAGE_LOCKED' });

/** Every file lock is granted; a socket only once in each network. */
function contextOf(identity: ProcessIdentity, mount: DirectoryPlace, sockets: Set<string>): LockContext {
  return {
    identity: () => identity,
    isAlive: () => true,
    place: () => mount,
    acquireFileLock: () => ({ inode: `8${mount.name.at(-1)}`, release: () => {} }),
    acquireKernelLock: (name) => {
      const socket = [identity.bootId, identity.networkNamespace, name].join();
      if (sockets.has(socket)) return 'busy';
      sockets.add(socket);
      return { release: () => void sockets.delete(socket) };
    },
  };
}

test.each(Object.entries(SECONDS))('%s is refused until the lock is released', (_, second) => {
  const [directory, sockets, listeners] = [
    freshDirectory(),
    new Set<string>(),
    process.listenerCount('exit'),
  ];
  for (const held of MOUNTS) {
    for (const wanted of MOUNTS.filter(({ isLocal }) => !(isLocal && held.isLocal))) {
      const lock = lockDirectory(directory, contextOf(FIRST, held, sockets));
      const take = (): void => lockDirectory(directory, contextOf(second, wanted, sockets)).release();
      expect(take, `${held.name}, then ${wanted.name}`).toThrow(LOCKED);
      lock.release();
      take();
    }
  }
  expect(process.listenerCount('exit')).toBe(listeners);
});

/** Runs a program that takes the lock and never releases it; the result takes the lock from another container. */
function afterProgram(ending: string): () => void {
  const directory = freshDirectory();
  const program = `
    import { lockDirectory, machineContext } from '${new URL('../../src/fs/lock/directory-lock.ts', import.meta.url).href}';
    const [identity, place] = ${JSON.stringify([FIRST, FOLDER])};
    const acquireKernelLock = () => 'unavailable';
    lockDirectory(process.argv[1], { ...machineContext, identity: () => identity, place: () => place, acquireKernelLock });
    (await import('node:fs')).writeSync(1, 'held');
    ${ending}`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', program, directory]);
  expect(String(stdout)).toBe('held');
  const context: LockContext = {
    ...contextOf(SECONDS['another container'], FOLDER, new Set()),
    acquireFileLock: (path) => machineContext.acquireFileLock(path),
  };
  return () => lockDirectory(directory, context).release();
}

test.each(['', 'process.exit(1)', 'throw new Error()'])(
  'a container that ends by "%s" lets the next one in',
  (ending) => {
    expect(afterProgram(ending)).not.toThrow();
  },
);

test('a container that was killed cannot be told from one that runs', () => {
  expect(afterProgram("process.kill(process.pid, 'SIGKILL')")).toThrow(LOCKED);
});
