/**
 * Fills a directory with a store, or with a folder of stores, all or nothing. The directory may be a mount point, which no
 * rename can replace, so the work is done in a folder inside it, whose files are then moved up.
 *
 * No store opens beside a file `UNFINISHED`. One is in the target, and one in its folder `0`, for programs that expect
 * several stores there. They come first and go last, so what a kill leaves neither opens nor passes for a new, empty
 * store. The next run recognises it, and starts over.
 */
import { chownSync, existsSync, mkdirSync, readdirSync, rmdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { CodedError, errorCode } from '@htkv/base';

import { parseStoreFileName, UNFINISHED_FILE_NAME } from '../../format/file-names.ts';
import { existsIfVisible } from '../node-permissions.ts';
import { retried } from '../retry.ts';
import { makeDirectory, move, remove, syncDirectory } from './node-directories.ts';
import { NodeFileSystem } from './node-file-system.ts';

/** Makes the errors, with the codes of the caller. */
export interface FillFailures {
  taken(target: string): Error;
  unreadable(target: string, cause: unknown): Error;
  unwritable(cause: unknown): Error;
}

/** Stores ignore names that begin with a dot. */
export const WORK = '.being-built';
const FIRST_STORE = '0';

/**
 * Runs `build` in a new directory, whose contents go to `target` if it succeeds; `scratch` is for its other files. Rejects
 * with `failures.taken` unless `target` is missing or empty, and with `STORAGE_LOCKED` while another command fills it.
 */
export async function fillDirectory<Result>(
  name: string,
  failures: FillFailures,
  build: (directory: string, scratch: string) => Promise<Result>,
): Promise<Result> {
  requireVacant(name, failures);
  const target = resolve(name);
  const work = join(target, WORK);
  const scratch = join(work, 'scratch');
  const directory = join(scratch, 'store');
  const isNew = !existsSync(target);
  const lock = writing(failures, () => {
    if (existsIfVisible(dirname(target)) === false) makeDirectory(dirname(target));
    mkdirSync(work, { recursive: true, mode: 0o700 });
    if (!isUnfinished(target)) mark(target);
    const fileSystem = new NodeFileSystem();
    if (isNew) fileSystem.syncParent(target);
    return fileSystem.lock(work);
  });
  try {
    // Another command may have finished before this one had the lock.
    requireVacant(name, failures);
    try {
      writing(failures, () => {
        remove(scratch);
        // A kill may have left only one of the marks.
        mark(target);
        clear(target);
        mkdirSync(directory, { recursive: true });
      });
      const result = await build(directory, scratch);
      writing(failures, () => {
        inheritOwner(directory, target);
        moveUp(directory, target);
        unmark(target);
      });
      return result;
    } catch (error) {
      // Without the marks, the target has nothing of this command, or the whole result.
      if (isUnfinished(target)) {
        writing(failures, () => {
          clear(target);
          unmark(target);
        });
      }
      throw error;
    }
  } finally {
    remove(scratch);
    lock.release();
    if (!isUnfinished(target)) remove(work);
    if (isNew) removeIfEmpty(target);
  }
}

function requireVacant(target: string, failures: FillFailures): void {
  let names: string[];
  try {
    names = readdirSync(target).filter((name) => parseStoreFileName(name).kind !== 'ignored');
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return;
    throw failures.unreadable(target, error);
  }
  if (isUnfinished(target)) names = names.filter((name) => name !== UNFINISHED_FILE_NAME && !isBuilt(name));
  if (names.length > 0) throw failures.taken(target);
}

function isUnfinished(target: string): boolean {
  const has = (...names: string[]): boolean => existsSync(join(target, ...names));
  if (!has(WORK)) return false;
  // A command whose target is the first store itself leaves the other stores alone.
  return has(UNFINISHED_FILE_NAME) || (has(FIRST_STORE, UNFINISHED_FILE_NAME) && !has(FIRST_STORE, WORK));
}

/** Whether a build makes entries of this name: the files of a store, and the stores of a folder. */
function isBuilt(name: string): boolean {
  return /^\d{1,3}$/.test(name) || !['ignored', 'foreign'].includes(parseStoreFileName(name).kind);
}

function mark(target: string): void {
  for (const directory of [target, join(target, FIRST_STORE)]) {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    retried(() => writeFileSync(join(directory, UNFINISHED_FILE_NAME), ''));
  }
  syncDirectory(join(target, FIRST_STORE));
  syncDirectory(target);
}

/** The mark that goes last is the one that keeps the result from opening. */
function unmark(target: string): void {
  const first = join(target, FIRST_STORE);
  const isFolder = namesIn(first).some(isBuilt);
  const mainMark = join(target, UNFINISHED_FILE_NAME);
  for (const path of isFolder ? [mainMark, join(first, UNFINISHED_FILE_NAME)] : [first, mainMark]) {
    remove(path);
    syncDirectory(dirname(path));
  }
}

/** Removes what was moved up, and keeps the marks. */
function clear(target: string): void {
  for (const directory of [target, join(target, FIRST_STORE)]) {
    for (const name of namesIn(directory))
      if (name !== FIRST_STORE && isBuilt(name)) remove(join(directory, name));
  }
}

function moveUp(source: string, target: string): void {
  for (const name of readdirSync(source)) {
    (name === FIRST_STORE ? moveUp : move)(join(source, name), join(target, name));
  }
  syncDirectory(target);
}

/** Root that restores into the volume of a service gives the store to that service, which could not open it otherwise. */
function inheritOwner(directory: string, target: string): void {
  const { uid, gid } = statSync(target);
  if (process.geteuid?.() !== 0 || uid === 0) return;
  const built = readdirSync(directory, { recursive: true, encoding: 'utf8' }).map((name) =>
    join(directory, name),
  );
  try {
    for (const path of [...built, join(target, FIRST_STORE)]) chownSync(path, uid, gid);
  } catch {
    // Some file systems and containers let no one change an owner. The store is whole all the same.
  }
}

function namesIn(directory: string): string[] {
  return existsSync(directory) ? readdirSync(directory) : [];
}

function removeIfEmpty(directory: string): void {
  if (readdirSync(directory).length === 0) retried(() => rmdirSync(directory));
}

function writing<Result>(failures: FillFailures, step: () => Result): Result {
  try {
    return step();
  } catch (error) {
    throw error instanceof CodedError ? error : failures.unwritable(error);
  }
}
