/** Identifies the directory that a path leads to, whether other machines can use it as well, and whether its device is full. */

import { closeSync, openSync, realpathSync, statSync } from 'node:fs';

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
