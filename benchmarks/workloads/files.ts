/** The files of a store that is measured. */
import { closeSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';

export function filesOf(directory: string): string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
}

/** Reads the files into the system's cache, which some systems empty even while memory is free. */
export function warmFiles(directory: string): void {
  const buffer = new Uint8Array(2 ** 20);
  // Closing a file would release this process's locks on it.
  for (const path of filesOf(directory).filter((each) => !/lock[^/\\]*$/i.test(each))) {
    try {
      const file = openSync(path, 'r');
      while (readSync(file, buffer) > 0);
      closeSync(file);
    } catch (error) {
      // A compaction has removed it.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }
}
