/**
 * Replaces the store in a directory, which may be a mount point, while holding its lock. The old store is untouched until the
 * new one is complete in a folder inside the directory. From then on, a file `UNFINISHED` keeps the directory from opening,
 * and what a kill leaves is finished by {@link finishReplacement}.
 */
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { parseStoreFileName, SCRUB_FILE_NAME, UNFINISHED_FILE_NAME } from '../../format/file-names.ts';
import { retried } from '../retry.ts';
import { makeDirectory, move, remove, syncDirectory } from './node-directories.ts';
import { NodeFileSystem } from './node-file-system.ts';
import { inheritOwner, WORK } from './node-fill-directory.ts';

/** Stores ignore names that begin with a dot. */
const STAGING = '.replacement';
const BUILT = join(STAGING, 'built');
/** The name of the new store once the old one is removed, so that all store files in the directory are new ones. */
const MOVING = join(STAGING, 'moving');

/**
 * `build` writes a durable store into a new directory, or resolves with undefined to keep the old one. Rejects with
 * `STORAGE_LOCKED` while the store is open for writing.
 */
export async function replaceStore<Result>(
  target: string,
  build: (directory: string) => Promise<Result | undefined>,
): Promise<Result | undefined> {
  const lock = new NodeFileSystem().lock(target);
  try {
    if (isInterrupted(target)) swap(target);
    remove(join(target, STAGING));
    makeDirectory(join(target, BUILT));
    const result = await build(join(target, BUILT));
    if (result === undefined) return undefined;
    inheritOwner(join(target, BUILT), target);
    remove(join(target, WORK));
    retried(() => writeFileSync(join(target, UNFINISHED_FILE_NAME), ''));
    swap(target);
    return result;
  } finally {
    try {
      if (!isInterrupted(target)) remove(join(target, STAGING));
    } finally {
      lock.release();
    }
  }
}

/** Does nothing unless a replacement was interrupted. Rejects with `STORAGE_LOCKED` if it is still running. */
export async function finishReplacement(target: string): Promise<void> {
  if (isInterrupted(target)) await replaceStore(target, async () => undefined);
}

/** Beside a work folder, the mark belongs to `fillDirectory`. */
function isInterrupted(target: string): boolean {
  const has = (name: string): boolean => existsSync(join(target, name));
  return has(UNFINISHED_FILE_NAME) && !has(WORK) && (has(BUILT) || has(MOVING));
}

function swap(target: string): void {
  syncDirectory(target);
  if (existsSync(join(target, BUILT))) {
    for (const name of [...storeFilesIn(target), SCRUB_FILE_NAME]) remove(join(target, name));
    syncDirectory(target);
    move(join(target, BUILT), join(target, MOVING));
  }
  syncDirectory(join(target, STAGING));
  for (const name of storeFilesIn(join(target, MOVING))) move(join(target, MOVING, name), join(target, name));
  syncDirectory(target);
  remove(join(target, UNFINISHED_FILE_NAME));
  syncDirectory(target);
}

function storeFilesIn(directory: string): string[] {
  return readdirSync(directory).filter(
    (name) => !['lock', 'ignored', 'foreign'].includes(parseStoreFileName(name).kind),
  );
}
