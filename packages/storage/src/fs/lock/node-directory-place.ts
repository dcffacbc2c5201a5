/** Identifies the directory that a path leads to, whether other machines can use it as well, and whether its device is full. */

import { closeSync, openSync, realpathSync, statSync } from 'node:fs';

import { ioFailure, STORE_REPLACED } from '../../base/failure.ts';
import { identify, spaceOf } from '../node-files.ts';
import { hasLocalType } from '../node-mounts.ts';

export interface DirectoryPlace {
  /** Device and inode, which are the same for every path to the directory: `htkv-directory-DEVICE-INODE`. */
  readonly name: string;
  /** Whether only one machine at a time can use its file system. `false` if that is not known. */
  readonly isLocal: boolean;
}

const NEARLY_FULL_BYTES = 1024 * 1024;

/** The identity of a directory; `undefined` if it is not accessible. */
export function findDirectoryPlace(path: string): DirectoryPlace | undefined {
  try {
    return directoryPlace(path);
  } catch {
    return undefined;
  }
}

/** Throws the errors of the system: `ENOENT`, `EACCES`, ... */
export function directoryPlace(path: string): DirectoryPlace {
  const { dev, ino } = statSync(path, { bigint: true });
  return { name: `htkv-directory-${dev}-${ino}`, isLocal: isLocal(path, dev) };
}

/** False if that is not known. */
export function isNearlyFull(path: string): boolean {
  return (spaceOf(path)?.freeBytes ?? Infinity) < NEARLY_FULL_BYTES;
}

/** The free inodes of the device; infinite if it reports no limit. */
export function freeFilesOf(path: string): number {
  return spaceOf(path)?.freeFiles ?? Infinity;
}

/** `path` without symbolic links; unchanged if they cannot be resolved. */
export function resolveLinks(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}

/** Keeps files and directories open, so that the system neither renumbers their inodes nor gives those numbers to new ones. */
export class Pins {
  readonly #descriptors: number[] = [];

  /** Returns the identity of what `path` leads to; undefined on Windows, which does not rename a directory with open files. */
  add(path: string): string | undefined {
    if (process.platform === 'win32') return undefined;
    this.#descriptors.push(openSync(path, 'r'));
    return identify(path);
  }

  release(): void {
    for (const descriptor of this.#descriptors.splice(0)) closeSync(descriptor);
  }
}

/** A directory in which stores are opened later. It stays the same when a symbolic link or the working directory changes. */
export class PinnedDirectory {
  readonly #pins = new Pins();
  readonly #path: string;
  readonly #identity: string | undefined;

  constructor(path: string) {
    this.#path = resolveLinks(path);
    try {
      this.#identity = this.#pins.add(this.#path);
    } catch (error) {
      throw ioFailure(path, 'open', error);
    }
  }

  /** Throws `STORAGE_IO` if another directory has taken the path, or with `mustExist`, if there is none. */
  path({ mustExist }: { readonly mustExist: boolean }): string {
    const found = this.#identity && identify(this.#path);
    if (found === this.#identity || (found === undefined && !mustExist)) return this.#path;
    throw ioFailure(
      this.#path,
      'open',
      Object.assign(new Error('the directory was replaced'), { code: STORE_REPLACED }),
    );
  }

  release(): void {
    this.#pins.release();
  }
}

function isLocal(path: string, device: bigint): boolean {
  try {
    // The types of macOS have no fixed numbers, but the volume that it has started from is local.
    if (process.platform === 'darwin') return device === statSync('/private/var', { bigint: true }).dev;
    // The real path of a network drive names its server.
    if (process.platform === 'win32') return !realpathSync.native(path).startsWith('\\\\');
    return process.platform === 'linux' && hasLocalType(path);
  } catch {
    return false;
  }
}
