/**
 * The machine's file system: its files, and directories that are durable when they are made, and locked by one
 * writer.
 */
import { CodedError, errorCode } from '@htkv/base';
import { fdatasyncSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

import type { FileSystem, Lock } from '../file-system.ts';
import { NodeFiles, syncDirectoryInBackground } from '../node-files.ts';
import { existsIfVisible, isDenied, isRuntimeRefusal } from '../node-permissions.ts';
import { systemError } from '../system-error.ts';
import { lockDirectory } from './directory-lock.ts';

/** Stateless; all instances are equivalent, and {@link nodeFileSystem} is one. */
export class NodeFileSystem extends NodeFiles implements FileSystem {
  makeDirectory(path: string): void {
    requireSyncPermission(path);
    if (this.#hasDirectory(path)) {
      // Its creator may have died before this sync. A process that may not open the parent cannot have created the directory either.
      this.syncParent(path, isDenied);
      return;
    }
    const parent = dirname(path);
    if (parent !== path && existsIfVisible(parent) !== undefined) this.makeDirectory(parent);
    try {
      mkdirSync(path, 0o700);
    } catch (error) {
      // Another process may have created it first; its name must still be durable on return.
      if (errorCode(error) !== 'EEXIST' || !this.#hasDirectory(path)) throw error;
    }
    this.syncParent(path);
  }

  /**
   * @internal Makes the name of the directory `path` durable, unless that is refused. A runtime may permit a folder, and with that
   * its creation, but not its parent.
   */
  syncParent(path: string, isRefusal: (error: unknown) => boolean = isRuntimeRefusal): void {
    try {
      this.syncDirectory(dirname(path));
    } catch (error) {
      if (!isRefusal(error)) throw error;
    }
  }

  readonly syncDirectorySoon?: (path: string) => Promise<void> = syncDirectoryInBackground;

  lock(path: string): Lock {
    requireSyncPermission(path);
    return lockDirectory(path);
  }

  #hasDirectory(path: string): boolean {
    const status = statSync(path, { throwIfNoEntry: false });
    if (status === undefined) return false;
    if (!status.isDirectory())
      throw systemError('EEXIST', 'mkdir', path, 'a file exists at the path of the directory');
    return true;
  }
}

/** The shared instance of {@link NodeFileSystem}. */
export const nodeFileSystem: FileSystem = new NodeFileSystem();

/** A descriptor that no process has. */
const NONE = 2 ** 31 - 1;

/**
 * Node's permission model, `node --permission`, refuses to sync files in most versions, whatever else it
 * allows. Without a sync nothing is durable, so a store is not opened for writing there.
 *
 * Throws `STORAGE_NOT_PERMITTED` in that case, with nothing changed.
 */
function requireSyncPermission(directory: string): void {
  if (process.permission === undefined) return;
  try {
    fdatasyncSync(NONE);
  } catch (cause) {
    // If syncs are permitted, the error is that there is no such file.
    if (!isRuntimeRefusal(cause)) return;
    throw new CodedError(
      'STORAGE_NOT_PERMITTED',
      `cannot sync files in ${directory} under node --permission`,
      {
        details: { path: directory },
        cause,
        remedy: 'run without that flag, or open the store with readOnly: true',
      },
    );
  }
}
