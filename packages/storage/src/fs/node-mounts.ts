/** Tells Linux's local file systems from those whose files can change without the kernel knowing, as through another mount. */
import { errorCode } from '@htkv/base';
import { closeSync, constants, linkSync, openSync, readSync, statfsSync } from 'node:fs';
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

const REMEMBERED_MAX = 256;
/** Whether a directory is local, so that opening a file costs no `statfs`. */
const remembered = new Map<string, boolean>();

/** Call it when a store is opened: a path may lead to another mount by now. */
export function forgetMounts(): void {
  remembered.clear();
}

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
  try {
    if (mayBeCached(path)) linkSync(dirname(path), path);
  } catch {
    // The link always fails. What is wrong with the path is reported by the opening.
  }
}

/** See `Files.readUncached`. Some mounts keep a file's size or pages even through {@link revalidate}. */
export function readUncached(path: string, target: Uint8Array, offset: number): number | undefined {
  let descriptor: number | undefined;
  let done = 0;
  try {
    const { O_DIRECT, O_NOFOLLOW, O_NONBLOCK, O_RDONLY } = constants;
    if (O_DIRECT === undefined || !mayBeCached(path)) return undefined;
    revalidate(path);
    descriptor = openSync(path, O_RDONLY | O_DIRECT | O_NOFOLLOW | O_NONBLOCK);
    for (let count = 1; count > 0 && done < target.length; done += count)
      count = readSync(descriptor, target, done, target.length - done, offset + done);
    return done;
  } catch (error) {
    // The read that finds the end of the file is not aligned, which some file systems refuse.
    return done > 0 && errorCode(error) === 'EINVAL' ? done : undefined;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Throws the errors of the system. */
function mayBeCached(path: string): boolean {
  if (process.platform !== 'linux') return false;
  const directory = dirname(path);
  if (!remembered.has(directory)) {
    if (remembered.size === REMEMBERED_MAX) forgetMounts();
    remembered.set(directory, hasLocalType(directory));
  }
  return remembered.get(directory) === false;
}
