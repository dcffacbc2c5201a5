/**
 * A lock that the kernel keeps on a file in the directory. It is visible to every process of the machine that
 * has access to the directory, in any container, and released the moment its holder ends. A copy of the
 * directory is not locked.
 *
 * Node has no call for it, but its SQLite locks files in this way: `fcntl` on Linux and macOS, `LockFileEx`
 * on Windows. The database is an empty file to which nothing is ever written; an open transaction keeps the
 * lock.
 *
 * On Linux and macOS, the kernel drops the lock when any other code of the process closes the same file, as
 * `fs.cp` does when it copies the directory. SQLite still refuses it within the process. So nothing here
 * opens the file directly.
 */
import { chmodSync, rmSync, statSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import { join } from 'node:path';

import { KERNEL_LOCK_FILE_NAME } from '../../format/file-names.ts';
import { retried } from '../retry.ts';

import type * as Sqlite from 'node:sqlite';

/** Held until `release`, or until the thread that took it ends in any way. */
export interface FileLock {
  /** Inode of the locked file. */
  readonly inode: string;
  release(): void;
}

/**
 * SQLite's error code for a lock that another connection holds, without the upper bits, which give details.
 */
const SQLITE_BUSY = 5;
/**
 * Two processes that start at once may each get half of the lock; when they try again, one of them gets it.
 */
const patienceMs = 50;

/** Keeps the databases referenced: one that is garbage collected is closed, and releases its lock. */
const held = new Set<DatabaseSync>();

/**
 * Locks the file in the directory `path`, which is created if it is missing. `'busy'` if another holder has
 * it, and `'unavailable'` if the runtime, the file system or the permissions do not allow such a lock.
 */
export function acquireFileLock(path: string): FileLock | 'busy' | 'unavailable' {
  const file = join(path, KERNEL_LOCK_FILE_NAME);
  const isNew = inodeOf(file) === undefined;
  const database = lockedDatabase(file);
  if (database === 'busy') return hasLocks(path) ? 'busy' : 'unavailable';
  if (database === 'unavailable') return database;
  const inode = inodeOf(file);
  if (inode === undefined) {
    database.close();
    return 'unavailable';
  }
  if (isNew) restrictToOwner(file);
  held.add(database);
  return {
    inode,
    release: () => {
      if (held.delete(database)) database.close();
    },
  };
}

/**
 * Checks whether the file in the directory `path` is locked, without locking or creating it. Returns its
 * inode if it is free.
 */
export function probeFileLock(path: string): { readonly inode: string } | 'busy' | 'unavailable' {
  const file = join(path, KERNEL_LOCK_FILE_NAME);
  const inode = inodeOf(file);
  if (inode === undefined) return 'unavailable';
  const outcome = attempt(file, { readOnly: true }, 'SELECT count(*) FROM sqlite_schema');
  if (typeof outcome === 'string') return outcome;
  outcome.close();
  return { inode };
}

function lockedDatabase(file: string): DatabaseSync | 'busy' | 'unavailable' {
  // The journal is kept in memory: a transaction that writes nothing needs no journal file.
  return attempt(file, {}, 'PRAGMA journal_mode=MEMORY; BEGIN EXCLUSIVE');
}

function attempt(
  file: string,
  options: { readonly readOnly?: boolean },
  statements: string,
): DatabaseSync | 'busy' | 'unavailable' {
  const sqlite = loadSqlite();
  if (sqlite === undefined) return 'unavailable';
  let database: DatabaseSync | undefined;
  try {
    database = new sqlite.DatabaseSync(file, options);
    database.exec(`PRAGMA busy_timeout=${patienceMs}; ${statements}`);
    return database;
  } catch (error) {
    database?.close();
    return isBusy(error) ? 'busy' : 'unavailable';
  }
}

function isBusy(error: unknown): boolean {
  const { errcode, message } = error as { readonly errcode?: unknown; readonly message?: unknown };
  // Deno reports SQLite's message, but not its code.
  return typeof errcode === 'number' ? (errcode & 0xff) === SQLITE_BUSY : message === 'database is locked';
}

/**
 * Whether the file system supports locks at all. One that does not refuses every lock, even on a file that no
 * other process knows, and SQLite reports that like a lock that is taken.
 */
function hasLocks(path: string): boolean {
  const file = join(path, `${KERNEL_LOCK_FILE_NAME}.${process.pid}-${performance.now()}`);
  const database = lockedDatabase(file);
  if (typeof database === 'object') database.close();
  retried(() => rmSync(file, { force: true }));
  return database !== 'busy';
}

function restrictToOwner(file: string): void {
  try {
    chmodSync(file, 0o600);
  } catch {
    // The file system has no modes. The file is empty.
  }
}

function inodeOf(file: string): string | undefined {
  return statSync(file, { bigint: true, throwIfNoEntry: false })?.ino.toString();
}

/**
 * Loads Node's own SQLite, whose file locks are used here. It is loaded only when a lock is taken: Node 22.12
 * has it only behind a flag, and other runtimes may not have it at all.
 *
 * `undefined` if the runtime has none.
 */
export function loadSqlite(): typeof Sqlite | undefined {
  try {
    return withoutItsWarning(() => process.getBuiltinModule('node:sqlite') as typeof Sqlite | undefined);
  } catch {
    return undefined;
  }
}

/**
 * Suppresses the warning of Node 22 that SQLite is experimental, which does not concern the user of a store.
 * Loading is synchronous, so no other code of this thread sees the replaced function; other warnings are
 * passed on.
 */
function withoutItsWarning<Result>(load: () => Result): Result {
  const original = Object.getOwnPropertyDescriptor(process, 'emitWarning');
  if (typeof original?.value !== 'function') return load();
  const emit = original.value as (...values: unknown[]) => void;
  const value = (...values: unknown[]): void => {
    if (!String(values[0]).startsWith('SQLite is')) Reflect.apply(emit, process, values);
  };
  Object.defineProperty(process, 'emitWarning', { ...original, value });
  try {
    return load();
  } finally {
    Object.defineProperty(process, 'emitWarning', original);
  }
}
