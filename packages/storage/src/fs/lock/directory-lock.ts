/**
 * The writer lock of a directory: at most one process holds it at a time, and it is released when that
 * process dies.
 *
 * It consists of three parts, which every writer takes in this order, so that of two that start at once one
 * is refused:
 *
 * 1. An abstract unix socket (`node-kernel-lock.ts`), named by device and inode of the directory, so that
 *    every path to it means the same lock. Linux only, and within one network namespace; all versions of the
 *    store use it. macOS has a lock on the directory instead, and Windows a named pipe.
 * 2. A file that the kernel keeps locked (`node-file-lock.ts`). It works across the containers of a machine,
 *    on a local file system.
 * 3. The file `LOCK` (`node-lock-file.ts`), for people, and for holders that the first two do not reach:
 *    those on other machines, and, in other containers, those of earlier versions or of runtimes without file
 *    locks. `lock-verdict.ts` decides whether its holder is still alive.
 */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';

import { wrapFailure } from '../../base/failure.ts';
import { LOCK_FILE_NAME } from '../../format/file-names.ts';
import type { Lock } from '../file-system.ts';
import type { LockHolder } from './lock-holder.ts';
import type { LockObserver } from './lock-verdict.ts';
import {
  directoryPlace,
  findDirectoryPlace,
  Pins,
  resolveLinks,
  type DirectoryPlace,
} from './node-directory-place.ts';
import { acquireFileLock, probeFileLock, type FileLock } from './node-file-lock.ts';
import { acquireFlock, acquireKernelLock, probeKernelLock, type KernelLock } from './node-kernel-lock.ts';
import { LockFile, type LivenessCheck } from './node-lock-file.ts';
import { isProcessAlive, processIdentity, type ProcessIdentity } from './node-process-identity.ts';

/** The machine as the lock sees it. Tests replace it to simulate another process, host or platform. */
export interface LockContext {
  identity(): ProcessIdentity;
  readonly isAlive: LivenessCheck;
  place(path: string): DirectoryPlace;
  acquireKernelLock(name: string, path: string): KernelLock | 'busy' | 'unavailable';
  acquireFileLock(path: string): FileLock | 'busy' | 'unavailable';
}

/** The machine that this process runs on. */
export const machineContext: LockContext = {
  identity: processIdentity,
  isAlive: isProcessAlive,
  place: directoryPlace,
  acquireKernelLock: (name, path) =>
    process.platform === 'darwin' ? acquireFlock(path) : acquireKernelLock(name),
  acquireFileLock,
};

/**
 * Takes the lock of the directory `path`, or throws `STORAGE_LOCKED` with `details`
 * `{ path, pid, host, since }` as far as the holder is known. Other errors are the system's: `ENOENT` without
 * the directory, `EROFS`, `EACCES`, ...
 */
export function lockDirectory(path: string, context: LockContext = machineContext): Lock {
  const realPath = resolveLinks(path);
  const { name, isLocal } = context.place(realPath);
  const kernelLock = context.acquireKernelLock(name, realPath);
  const fileLock = kernelLock === 'busy' ? 'busy' : context.acquireFileLock(realPath);
  const holder: LockHolder = {
    ...context.identity(),
    since: new Date().toISOString(),
    token: randomBytes(16).toString('hex'),
    directory: name,
    kernelLock: typeof kernelLock === 'object' ? name : undefined,
    lockedFile: typeof fileLock === 'object' ? fileLock.inode : undefined,
  };
  const lockFile = new LockFile(realPath, holder, isLocal, context.isAlive, path);
  // The local folders of macOS and Windows are shared ones to their containers. There, `LOCK` is replaced at exit.
  const isLockFixed = isLocal && process.platform === 'linux';
  const pins = new Pins();
  let identity: string | undefined;
  let lockIdentity: string | undefined;
  const releaseKernelLocks = (): void => {
    pins.release();
    if (typeof fileLock === 'object') fileLock.release();
    if (typeof kernelLock === 'object') kernelLock.release();
  };
  try {
    if (fileLock === 'busy') throw lockFile.refusal();
    lockFile.acquire();
    identity = pins.add(realPath);
    if (isLockFixed) lockIdentity = pins.add(join(realPath, LOCK_FILE_NAME));
    lockFile.removeLeftovers();
  } catch (error) {
    releaseKernelLocks();
    throw error;
  }
  const cancelNote = isLockFixed ? undefined : noteAtExit(lockFile);
  let isHeld = true;
  return {
    claim: { token: holder.token, isLocal, directory: { path, realPath, identity, lockIdentity } },
    release: () => {
      if (!isHeld) return;
      isHeld = false;
      cancelNote?.();
      try {
        lockFile.release();
      } catch (error) {
        throw wrapFailure(path, 'unlock', error);
      } finally {
        // Released last: the next process that takes them must not find our file.
        releaseKernelLocks();
      }
    },
  };
}

/** They share one exit listener. */
const filesToNote = new Set<LockFile>();

/**
 * Where a free file lock proves nothing, a program that ends without `close()` would lock the next container or boot out. Its file is
 * marked and not removed, since later exit listeners may still write: whoever can see the process or its locks stays out.
 * The result cancels that.
 */
function noteAtExit(lockFile: LockFile): () => void {
  if (filesToNote.size === 0) process.on('exit', noteExits);
  filesToNote.add(lockFile);
  return () => {
    filesToNote.delete(lockFile);
    if (filesToNote.size === 0) process.off('exit', noteExits);
  };
}

function noteExits(): void {
  for (const lockFile of filesToNote) {
    try {
      lockFile.noteExit();
    } catch {
      // The file stays as after a kill, and the error of the next opening says what to do.
    }
  }
}

export interface LockProbe {
  /** Whether the kernel reports that a process has the lock. */
  readonly isBusy: boolean;
  readonly observer: LockObserver;
}

/**
 * Examines the lock of a directory without taking it, so that no writer that starts meanwhile is refused.
 *
 * Returns what this process can find out about the lock of the directory `path`; nothing if it cannot access
 * the directory.
 */
export function probeLock(path: string): LockProbe {
  const place = findDirectoryPlace(path);
  if (place === undefined) {
    const nothing = { directory: undefined, isLocal: false, kernelLock: undefined, lockedFile: undefined };
    return { isBusy: false, observer: { ...processIdentity(), ...nothing } };
  }
  const { name, isLocal } = place;
  const socket = probeKernelLock(name);
  const file = probeFileLock(path);
  return {
    isBusy: socket === 'busy' || file === 'busy',
    observer: {
      ...processIdentity(),
      directory: name,
      isLocal,
      keepsFileLocks: process.platform === 'win32',
      kernelLock: socket === 'free' ? name : undefined,
      lockedFile: typeof file === 'object' ? file.inode : undefined,
    },
  };
}
