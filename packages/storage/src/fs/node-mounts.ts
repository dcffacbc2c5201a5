/** Tells Linux's local file systems from those whose files can change without the kernel knowing, as through another mount. */
import { linkSync, statfsSync } from 'node:fs';
import { dirname } from 'node:path';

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

/** For Linux. Throws the errors of the system. */
export function hasLocalType(path: string): boolean {
  return LOCAL_TYPES.has(statfsSync(path).type);
}

/**
 * Makes the kernel drop what it has cached of a file that another mount may have changed; call it before opening the file.
 * FUSE reports a cached size for a second or longer, even to a new descriptor. Recovery would take that for the end of the log,
 * and cut off acknowledged writes.
 *
 * Node has no call for this. But Linux always looks up the new name of a link afresh, and never links a directory, so the
 * attempt changes nothing and needs no right to write.
 */
export function revalidate(path: string): void {
  if (process.platform !== 'linux') return;
  const directory = dirname(path);
  try {
    if (!hasLocalType(directory)) linkSync(directory, path);
  } catch {
    // The link always fails. What is wrong with the path is reported by the opening.
  }
}
