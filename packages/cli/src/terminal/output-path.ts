/**
 * Keeps the files that a command writes out of stores: a store refuses to open with a file in its directory that is not
 * its own.
 */
import { readdirSync, realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

import { targetInsideStore } from './failure.ts';

const STORE_FILE = /^(?:manifest|segment)-\d{16}$/;

/**
 * Throws `CLI_TARGET_TAKEN` if `path`, which need not exist, is in the directory of a store, or in `dataDir`,
 * whose store may not exist yet.
 */
export function requireOutsideStores(path: string, dataDir?: string): void {
  const own = dataDir === undefined ? undefined : realPath(dataDir);
  for (let folder = dirname(realPath(path)); ; folder = dirname(folder)) {
    if (folder === own || hasStore(folder)) throw targetInsideStore(path, folder);
    if (folder === dirname(folder)) return;
  }
}

/** Whether the directory has files of a store. */
export function hasStore(directory: string): boolean {
  try {
    return readdirSync(directory).some((name) => STORE_FILE.test(name));
  } catch {
    // Missing or unreadable; writing the file will report it.
    return false;
  }
}

/** The absolute path without symbolic links, as far as it exists. */
function realPath(path: string): string {
  const absolute = resolve(path);
  try {
    return realpathSync(absolute);
  } catch {
    const parent = dirname(absolute);
    return parent === absolute
      ? absolute
      : resolve(realPath(parent), absolute.slice(parent.length).replace(/^[/\\]/, ''));
  }
}
