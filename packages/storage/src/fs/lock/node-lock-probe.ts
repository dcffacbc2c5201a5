/** Examines the lock of a directory without taking it, so that no writer that starts meanwhile is refused. */

import type { LockObserver } from './lock-verdict.ts';
import { findDirectoryPlace } from './node-directory-place.ts';
import { probeFileLock } from './node-file-lock.ts';
import { probeKernelLock } from './node-kernel-lock.ts';
import { processIdentity } from './node-process-identity.ts';

export interface LockProbe {
  /** Whether the kernel says that a process has the lock. */
  readonly isBusy: boolean;
  readonly observer: LockObserver;
}

/**
 * What this process can find out about the lock of the directory `path`; nothing if it cannot access the
 * directory.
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
