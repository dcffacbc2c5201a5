/** Reads the file `LOCK` of a directory without taking the lock. */
import { errorCode } from '@htkv/base';

import { ioFailure } from '../../base/failure.ts';
import { LOCK_FILE_NAME } from '../../format/file-names.ts';
import type { FileSystem } from '../file-system.ts';
import { decodeLockHolder, type LockHolder } from './lock-holder.ts';
import { findDirectoryPlace } from './node-directory-place.ts';
import { inodeOfDirectory } from './lock-verdict.ts';
import { readWhole } from '../read-whole.ts';

/**
 * The content of the file, if there is one; `holder` is `undefined` if it is incomplete. Throws `STORAGE_IO`.
 */
export function readLockFile(
  fileSystem: FileSystem,
  directory: string,
): { readonly holder: LockHolder | undefined } | undefined {
  const path = fileSystem.join(directory, LOCK_FILE_NAME);
  try {
    return { holder: decodeLockHolder(new TextDecoder().decode(readWhole(fileSystem, path))) };
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw ioFailure(path, 'read', error);
  }
}

/** Whether the file was written for another directory, and was copied here. Throws `STORAGE_IO`. */
export function hasCopiedLock(fileSystem: FileSystem, directory: string): boolean {
  const written = readLockFile(fileSystem, directory)?.holder?.directory;
  const own = findDirectoryPlace(directory)?.name;
  if (written === undefined || own === undefined) return false;
  // Only the inode is compared, as the device may have another number after a reboot.
  return inodeOfDirectory(written) !== inodeOfDirectory(own);
}
