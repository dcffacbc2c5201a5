/**
 * How a guest withdraws a write that has timed out: it creates an empty file, which the owner looks for just before it applies
 * the write. A message would not do. An owner that was paused could read the write, and a read of another process that misses
 * it, in either order.
 */
import { existsSync, linkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { remove, retried } from '@htkv/engine/internal';

import type { Once } from './requests.ts';

/** A file that the folder always has. */
export const IGNORE_FILE = '.gitignore';

export class Withdrawals {
  readonly #folder: string;

  /** `folder` has the owner's socket. The next owner replaces it. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  add(write: Once): void {
    const path = this.#pathOf(write);
    // A link needs neither a descriptor nor an inode, which an overloaded process may lack. Not every file system has links.
    for (const create of [
      () => writeFileSync(path, ''),
      () => linkSync(join(this.#folder, IGNORE_FILE), path),
    ]) {
      try {
        return retried(create);
      } catch {
        // The folder is missing while the owner changes, and the write is then not sent again. The caller reports the timeout.
      }
    }
  }

  /** Returns whether the write was withdrawn, and forgets it. */
  take(write: Once): boolean {
    const path = this.#pathOf(write);
    if (!existsSync(path)) return false;
    remove(path);
    return true;
  }

  #pathOf({ id }: Once): string {
    return join(this.#folder, `withdrawn-${id}`);
  }
}
