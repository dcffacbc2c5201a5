/** Identifies the directory that a path leads to, whether other machines can use it as well, and whether its device is full. */

import { realpathSync, statfsSync, statSync } from 'node:fs';

export interface DirectoryPlace {
  /** Device and inode, which are the same for every path to the directory: `htkv-directory-DEVICE-INODE`. */
  readonly name: string;
  /** Whether only one machine at a time can use its file system. `false` if that is not known. */
  readonly isLocal: boolean;
}

/**
 * Linux file systems that keep their data on devices of the machine or in its memory, by the type that
 * `statfs` returns.
 */
const LOCAL_TYPES: ReadonlySet<number> = new Set([
  0xef53, // ext2, ext3, ext4
  0x58465342, // XFS
  0x9123683e, // Btrfs
  0x2fc12fc1, // ZFS
  0xca451a4e, // bcachefs
  0xf2f52010, // F2FS
  0x4d44, // FAT
  0x2011bab0, // exFAT
  0x01021994, // tmpfs
  0x794c7630, // overlayfs, whose upper layer is one of these
]);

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
  try {
    const { blocks, bavail, bsize } = statfsSync(path);
    return blocks > 0 && bavail * bsize < NEARLY_FULL_BYTES;
  } catch {
    return false;
  }
}

function isLocal(path: string, device: bigint): boolean {
  try {
    // The types of macOS have no fixed numbers, but the volume that it has started from is local.
    if (process.platform === 'darwin') return device === statSync('/private/var', { bigint: true }).dev;
    // The real path of a network drive names its server.
    if (process.platform === 'win32') return !realpathSync.native(path).startsWith('\\\\');
    return process.platform === 'linux' && LOCAL_TYPES.has(statfsSync(path).type);
  } catch {
    return false;
  }
}
