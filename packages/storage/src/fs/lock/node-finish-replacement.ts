/**
 * Releases 0.6.0 to 0.9.0 replaced an outdated store with one that they built in a folder inside its directory. A file
 * `UNFINISHED` kept the directory from opening during the exchange. This finishes an exchange that was killed.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import { parseStoreFileName, SCRUB_FILE_NAME, UNFINISHED_FILE_NAME } from '../../format/file-names.ts';
import { move, remove, syncDirectory } from './node-directories.ts';
import { NodeFileSystem } from './node-file-system.ts';
import { WORK } from './node-fill-directory.ts';

/** Stores ignore names that begin with a dot. */
const STAGING = '.replacement';
const BUILT = join(STAGING, 'built');
/** The name of the new store once the old one is removed, so that all store files in the directory are new ones. */
const MOVING = join(STAGING, 'moving');

/** Does nothing unless a replacement was interrupted. Throws `STORAGE_LOCKED` if it is still running. */
export function finishReplacement(target: string): void {
  if (!isInterrupted(target)) return;
  const lock = new NodeFileSystem().lock(target);
  try {
    if (isInterrupted(target)) swap(target);
    remove(join(target, STAGING));
  } finally {
    lock.release();
  }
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
