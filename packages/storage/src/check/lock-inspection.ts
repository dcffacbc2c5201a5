/**
 * Reports who holds the writer lock of a directory, as far as known, and whether that process still exists.
 */

import { ioFailure } from '../base/failure.ts';
import { LOCK_FILE_NAME } from '../format/file-names.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { probeLock } from '../fs/lock/directory-lock.ts';
import { lockVerdictOf, type LockVerdict } from '../fs/lock/lock-verdict.ts';
import { isCopiedFile, readLockFile } from '../fs/lock/node-lock-file.ts';
import { isProcessAlive } from '../fs/lock/node-process-identity.ts';

export interface LockInspection {
  readonly path: string;
  /**
   * The lock holder's status; `unknown` if it is on another machine or in a container that is not visible.
   */
  readonly verdict: LockVerdict;
  readonly pid: number | undefined;
  readonly host: string | undefined;
  /** ISO 8601. */
  readonly since: string | undefined;
  /** Identifies this acquisition of the lock. */
  readonly token: string | undefined;
}

/**
 * Inspects a directory's lock. Returns `undefined` if it is not held and there is no stale lock file. Throws
 * `STORAGE_IO`.
 */
export function inspectLock(fileSystem: FileSystem, directory: string): LockInspection | undefined {
  const found = readLockFile(fileSystem, directory);
  const path = fileSystem.join(directory, LOCK_FILE_NAME);
  const { isBusy, observer } = probeLock(directory);
  if (found === undefined && !isBusy) return undefined;
  const holder = found?.holder;
  const isCopy = isCopiedFile(path, holder);
  const verdict =
    holder === undefined ? 'unknown' : lockVerdictOf(holder, { ...observer, isCopy }, isProcessAlive);
  // If the kernel reports that the lock is taken, a holder that has ended is the previous one.
  const named = isBusy && verdict === 'gone' ? undefined : holder;
  return {
    path,
    verdict: isBusy ? 'held' : verdict,
    pid: named?.pid,
    host: named?.host,
    since: named?.since,
    token: named?.token,
  };
}

/** Removes the lock file if it still matches `seen`, and returns whether it did. Throws `STORAGE_IO`. */
export function removeLock(fileSystem: FileSystem, directory: string, seen: LockInspection): boolean {
  const current = readLockFile(fileSystem, directory);
  if (current === undefined || current.holder?.token !== seen.token) return false;
  try {
    fileSystem.remove(seen.path);
  } catch (error) {
    throw ioFailure(seen.path, 'remove', error);
  }
  return true;
}
