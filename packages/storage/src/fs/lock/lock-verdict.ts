/**
 * Decides whether the process that wrote the file `LOCK` still holds the lock. It only depends on its
 * arguments, so that dead, restarted, reused and unreachable processes can be tested without any.
 *
 * The calling process has already taken the two kernel locks, where they exist; if another process has one of
 * them, the store is in use, and this module is not consulted. But having them does not prove that the holder
 * is gone: the socket only counts within one network namespace, the locked file is also free if its holder
 * has copied the directory (`node-file-lock.ts`), and holders of earlier versions only have the socket. Network
 * file systems and the shared folders of virtual machines may even grant a file lock twice, so a free one
 * counts only if the file system is local, to both processes. The first matching row decides:
 *
 * ```
 * the file was written                                               | verdict
 * under another boot or system, by a holder that noted its exit      | gone
 * on another system, if the file system is local to both             | gone
 * under another boot, in a file system that only one machine can use | gone
 * under another boot, in one that machines may share                 | unknown
 * under another boot, by a holder that does not name a directory     | unknown
 * for another directory, of which this is a copy                     | gone
 * by the holder of the socket that is ours now                       | gone
 * by a process that is visible from here and has ended               | gone
 * by a visible process, if the pid or the directory may be another   | unknown
 * without a start time, by the holder of the kernel lock, now ours   | gone
 * by a process that is visible from here and runs                    | held
 * by the holder of the locked file that is ours now, if it is local  | gone
 * as another file, of which this is a copy, if it is local           | gone
 * on a Mac that was renamed, by the holder of the lock, now ours     | gone
 * by the holder of a locked file, who has noted that it exits        | gone
 * otherwise, in another container or on another host                 | unknown
 * ```
 *
 * Host names are only used if the system does not identify boots, since containers can have any name.
 */

import type { LockHolder } from './lock-holder.ts';
import type { ProcessIdentity } from './node-process-identity.ts';

/** What is known about the process that examines the file. */
export interface LockObserver extends ProcessIdentity {
  /** Name of the directory that contains the file. */
  readonly directory: string | undefined;
  /** Whether only one machine at a time can use the file system. */
  readonly isLocal: boolean;
  /** Name of the socket that the observer has bound or found free; `undefined` without one. */
  readonly kernelLock: string | undefined;
  /** Inode of the file that the observer has locked or found free; `undefined` without one. */
  readonly lockedFile: string | undefined;
  /** Whether a process keeps its locked file when it copies the directory, as on Windows. */
  readonly keepsFileLocks?: boolean;
  /** Whether the file is a copy of the one that the holder wrote, as after a restore into the same directory. */
  readonly isCopy?: boolean;
}

/** `'unknown'`: the holder is on another machine, or in a container that is not visible from here. */
export type LockVerdict = 'held' | 'gone' | 'unknown';

type Origin = 'same' | 'copy' | 'otherMount' | 'copyOrOtherMount';

/**
 * Returns the verdict by the table in the module comment. `isAlive` is only called for processes in the
 * observer's pid namespace.
 */
export function lockVerdictOf(
  holder: LockHolder,
  observer: LockObserver,
  isAlive: (pid: number, startTime: string | undefined) => boolean,
): LockVerdict {
  const { bootId } = observer;
  // The disk of a host is a shared folder to its virtual machines.
  const isLocal = observer.isLocal && holder.isLocal !== false;
  if (holder.bootId !== bootId) {
    // Two systems that both have the directory on a disk of their own have two copies.
    if (holder.isExiting === true || (isLocal && holder.isLocal === true)) return 'gone';
    const isOtherBoot = holder.bootId !== undefined && bootId !== undefined;
    // On Linux, all current versions name the directory. A holder that does not may run on another system
    // that shares its directories with this one.
    return isOtherBoot && isLocal && holder.directory !== undefined ? 'gone' : 'unknown';
  }
  const origin = originOf(holder, observer, isLocal);
  if (origin === 'copy') return 'gone';
  const isSameNetwork = isSameAndKnown(holder.networkNamespace, observer.networkNamespace);
  // The holder's socket is free, so the thread that had it has ended, even if its process still runs.
  if (isSameNetwork && isSameAndKnown(holder.kernelLock, observer.kernelLock)) return 'gone';

  // Without boot ids, the kernel lock belongs to the whole machine, unless that is Windows with containers.
  const hasMachineLock = bootId === undefined && isSameAndKnown(holder.kernelLock, observer.kernelLock);
  const hasFile = isSameAndKnown(holder.lockedFile, observer.lockedFile);
  // If the system does not identify boots, only host names distinguish machines that share a directory.
  const isVisible =
    bootId === undefined
      ? holder.host === observer.host
      : isSameAndKnown(holder.pidNamespace, observer.pidNamespace);
  if (!isVisible) {
    if (hasMachineLock && isLocal && observer.keepsFileLocks !== true) return 'gone';
    const haveFiles = holder.lockedFile !== undefined && observer.lockedFile !== undefined;
    if (haveFiles && isLocal && observer.isCopy === true) return 'gone';
    return (hasFile && isLocal) || (haveFiles && holder.isExiting === true) ? 'gone' : 'unknown';
  }
  if (!isAlive(holder.pid, holder.startTime)) return 'gone';
  // The locks of this mount say nothing about those of another one, even within a process.
  if (origin !== 'same')
    return origin === 'otherMount' && holder.startTime !== undefined ? 'held' : 'unknown';
  if (!hasFile) return hasMachineLock ? 'gone' : 'held';
  // Copying the directory does not free the locked file within the same process, so the thread that had it
  // has ended.
  if (holder.pid === observer.pid && holder.startTime === observer.startTime) return 'gone';
  if (holder.startTime !== undefined) return 'held';
  // Either another process has reused the pid, or the holder has copied the directory. A lock that copying
  // does not free distinguishes the two.
  const hasKernelLock = holder.kernelLock !== undefined && observer.kernelLock !== undefined;
  return hasKernelLock || observer.keepsFileLocks === true ? 'gone' : 'unknown';
}

/** The inode in the name of a directory. */
export function inodeOfDirectory(name: string): string {
  return name.slice(name.lastIndexOf('-') + 1);
}

/** How the directory that the file was written for relates to the one that has it now. */
function originOf(holder: LockHolder, observer: LockObserver, isLocal: boolean): Origin {
  const [written, found] = [holder.directory, observer.directory];
  if (written === undefined || found === undefined || written === found) return 'same';
  if (isLocal) return 'copy';
  // A file system that is mounted twice has two devices.
  if (inodeOfDirectory(written) === inodeOfDirectory(found)) return 'otherMount';
  // FUSE and SMB may also number the inodes of each mount differently. Without boot ids the type of a file system is
  // not known either, and another device of the same host is taken for another disk.
  const areInodesComparable =
    observer.bootId === undefined ? holder.host === observer.host : deviceOf(written) === deviceOf(found);
  return areInodesComparable ? 'copy' : 'copyOrOtherMount';
}

function deviceOf(name: string): string {
  return name.slice(0, name.lastIndexOf('-'));
}

function isSameAndKnown(left: string | undefined, right: string | undefined): boolean {
  return left !== undefined && left === right;
}
