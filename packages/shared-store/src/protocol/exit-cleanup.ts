/** Removes the owner's socket when the program exits without `close()`. Tools that read or copy a directory fail on a socket. */
import { lstatSync } from 'node:fs';

import { remove } from '@htkv/engine/internal';

const files = new Set<{ readonly path: string; readonly inode: number }>();

/** Removes the file that is now at `path` on exit, unless another has replaced it. Returns a function that cancels this. */
export function removeAtExit(path: string): () => void {
  const file = { path, inode: lstatSync(path).ino };
  // Runs before the directory's lock is released, so it cannot race with the next owner.
  if (files.size === 0) process.prependListener('exit', removeFiles);
  files.add(file);
  return () => {
    files.delete(file);
    if (files.size === 0) process.off('exit', removeFiles);
  };
}

function removeFiles(): void {
  for (const { path, inode } of files) {
    try {
      if (lstatSync(path).ino === inode) remove(path);
    } catch {
      // The file is already gone, or the next owner removes it.
    }
  }
}
