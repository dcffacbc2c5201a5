/**
 * Empty files that reserve inodes, as the ballast reserves blocks. Without free inodes, there can be no lock, no socket, and no
 * manifest for a delete. No step here throws, since a store works without the reserve.
 */
import { lchownSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freeFilesOf, remove } from '@htkv/engine/internal';

/** All versions of the store ignore a name with a leading dot. */
const FOLDER = '.htkv-spare';
/** For the lock, the socket's folder, and the segment, manifests and checkpoint of a recovery or a compaction. */
const SPARE_FILES = 16;

/** Releases the reserve if the device has fewer free inodes than that. */
export function releaseSpareFiles(dataDir: string): void {
  try {
    if (freeFilesOf(dataDir) < SPARE_FILES) remove(join(dataDir, FOLDER));
  } catch {
    // Opening reports what is wrong with the directory.
  }
}

/** Completes the reserve as far as possible. While the store `isOpen`, it leaves as many inodes for its files. */
export function reserveSpareFiles(dataDir: string, isOpen: boolean): void {
  const free = freeFilesOf(dataDir);
  if (free === Infinity || (isOpen && free <= 2 * SPARE_FILES)) return;
  const folder = join(dataDir, FOLDER);
  try {
    if (statSync(folder, { throwIfNoEntry: false }) === undefined) {
      mkdirSync(folder);
      // When root has opened another user's store, that user must be able to release the files.
      const { uid, gid } = statSync(dataDir);
      if (process.geteuid?.() === 0) lchownSync(folder, uid, gid);
    }
    for (let count = readdirSync(folder).length; count < SPARE_FILES; count += 1)
      writeFileSync(join(folder, String(count)), '', { flag: 'wx' });
  } catch {
    // The next owner tries again.
  }
}
