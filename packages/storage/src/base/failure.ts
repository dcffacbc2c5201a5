/**
 * The operating errors of the store, each with a stable code that `docs/errors.md` explains. Messages say
 * what was expected, what was found and where; never a key or a value.
 */
import { CodedError, errorCode } from '@htkv/base';

/** Bytes of a file that was proven durable are invalid. `offset` is in bytes. */
export function corrupt(
  path: string,
  offset: number,
  expected: string,
  actual: string,
  cause?: unknown,
): CodedError {
  return new CodedError(
    'STORAGE_CORRUPT',
    `${path} is damaged at byte ${offset}: expected ${expected}, found ${actual}`,
    {
      remedy: 'run htkvctl check to see what is affected, then restore a backup or run htkvctl salvage',
      details: { path, offset, expected, actual },
      cause,
    },
  );
}

/** `EBADMSG` and `EUCLEAN` on Linux, by which file systems report their own checksums; Node has no names for them. */
const BAD_DATA_ERRNOS = new Set([-74, -117]);

/** Whether an error of the file system says that stored bytes cannot be read back. */
export function isBadSector(error: unknown): boolean {
  return errorCode(error) === 'EIO' || BAD_DATA_ERRNOS.has(errnoOf(error) ?? 0);
}

/** Whether a read has failed over the stored bytes themselves, as opposed to a lack of descriptors or permission. */
export function isDamage(error: unknown): error is CodedError {
  if (!(error instanceof CodedError)) return false;
  const { code, cause } = error;
  return (
    code === 'STORAGE_CORRUPT' || (code === 'STORAGE_IO' && isBadSector(cause) && isSystemCall(cause, 'read'))
  );
}

/** The error of damage that `tolerateDamage` would have got past, with that advice. */
export function withToleranceAdvice(error: CodedError): CodedError {
  const advice =
    'restore a backup, copy the readable records to a new store with htkvctl salvage, or read the undamaged ' +
    'keys with tolerateDamage: true (htkvctl --tolerate-damage, or TOLERATE_DAMAGE=true for the server)';
  return error.withRemedy(advice);
}

/** A file in the directory that this store did not write. */
export function foreignFile(path: string, why: string): CodedError {
  return new CodedError('STORAGE_FOREIGN_FILE', `${path} does not belong to this store: ${why}`, {
    details: { path },
  });
}

const NO_SPACE = new Set(['ENOSPC', 'EDQUOT', 'EFBIG']);

/** `EDQUOT` on Linux and macOS: Node has no name for it, and reports `Unknown system error`. */
const QUOTA_ERRNOS = new Set([-122, -69]);

/** Whether an error of the file system says that there is no space left. */
export function isNoSpace(error: unknown): boolean {
  return NO_SPACE.has(errorCode(error) ?? '') || QUOTA_ERRNOS.has(errnoOf(error) ?? 0);
}

/** A write was refused for lack of space; none of it is committed. */
export function noSpace(path: string, cause: unknown): CodedError {
  const message = `no space left for ${path}: the write is not committed; free disk space, and retry`;
  return new CodedError('STORAGE_NO_SPACE', message, {
    details: { path },
    cause,
  });
}

/** A write is refused without an attempt, because the device was full before, and still is. */
export function stillFull(path: string): CodedError {
  return new CodedError(
    'STORAGE_NO_SPACE',
    `not committed: the device that holds ${path} is still full; writes resume when space is freed`,
    {
      details: { path },
    },
  );
}

/** A write to a store in memory is refused, before the system would end the process. */
export function memoryFull(): CodedError {
  return new CodedError(
    'STORAGE_NO_SPACE',
    'not committed: the store is in memory, and the process has reached its memory limit; ' +
      'delete keys, raise the limit, or use a directory',
  );
}

/** The codes with which opening a removed file fails. Windows may keep its name, and refuse it, until its last handle is closed. */
export const REMOVED_FILE_CODES: readonly (string | undefined)[] = ['ENOENT', 'EPERM'];

/** Stands for a code of the system where another writer has taken the directory; see `fs/writer-fence.ts`. */
export const OTHER_WRITER = 'EOTHERWRITER';
/** The same where the directory, or the files in it, were replaced by others. */
export const STORE_REPLACED = 'EREPLACED';

const LOST_DIRECTORY: ReadonlyMap<string | undefined, string> = new Map([
  [
    OTHER_WRITER,
    'another process has opened the store for writing, so this one can no longer write; close the store in this process',
  ],
  [
    STORE_REPLACED,
    'the data directory or one of its files was replaced or removed while the store was open; open the store again',
  ],
]);

/** Whether an error, or one of its causes, says that the files of an open store were removed or replaced. */
export function isStoreReplaced(error: unknown): boolean {
  if (error instanceof CodedError) return isStoreReplaced(error.cause);
  return errorCode(error) === STORE_REPLACED || errorCode(error) === 'ENOENT';
}

/** Whether a read has failed because its file does not exist, or no longer. */
export function isMissingFile(error: unknown): error is CodedError {
  return error instanceof CodedError && REMOVED_FILE_CODES.includes(errorCode(error.cause));
}

/**
 * Whether an error, or its cause, says that the process lacked a descriptor or memory to open a file. That is temporary, and says
 * nothing about the file: no caller may remember it as damage.
 */
export function isShortage(error: unknown): boolean {
  if (error instanceof CodedError) return isShortage(error.cause);
  if (errorCode(error) === 'ENOMEM') return isSystemCall(error, 'open') || isSystemCall(error, 'scandir');
  return errorCode(error) === 'EMFILE' || errorCode(error) === 'ENFILE';
}

const EXPLAINED_CODES: ReadonlyMap<string | undefined, string> = new Map([
  ['EACCES', 'permission denied (EACCES); check the owner and mode of the file and its directory'],
  ['EBADF', 'the file is already closed (EBADF)'],
  ['EMFILE', 'too many open files (EMFILE); close some, or raise the limit with ulimit -n'],
  [
    'ENOENT',
    'the file or its directory was removed, or never existed (ENOENT); if the store is open, open it again',
  ],
  ['ENOTDIR', 'the path, or a part of it, is a file (ENOTDIR); a store needs a directory'],
  ['EROFS', 'the file system is read-only (EROFS)'],
]);

/** The operating system failed to read, write or sync. */
export function ioFailure(path: string, operation: string, cause: unknown): CodedError {
  const code = errorCode(cause);
  const reason = LOST_DIRECTORY.get(code) ?? EXPLAINED_CODES.get(code) ?? code ?? String(cause);
  return new CodedError('STORAGE_IO', `cannot ${operation} ${path}: ${reason}`, {
    details: { path, operation },
    cause,
  });
}

/** The store cannot be shared with other threads. */
export function notShared(reason: string): CodedError {
  return new CodedError('STORAGE_NOT_SHARED', `the store cannot be shared between threads: ${reason}`);
}

/** The thread that opened the store has closed it. */
export function storeEnded(): CodedError {
  return new CodedError('STORAGE_ENDED', 'the thread that opened the store has closed it');
}

/**
 * Whether an error comes from the operating system, as `ENOENT` or `EIO`, and is neither one of our errors
 * nor a failed assertion.
 */
export function isSystemFailure(error: unknown): boolean {
  return errnoOf(error) !== undefined || /^E[A-Z0-9]+$/.test(errorCode(error) ?? '');
}

/** Whether an error of the operating system came from this system call. */
export function isSystemCall(error: unknown, name: string): boolean {
  return typeof error === 'object' && error !== null && 'syscall' in error && error.syscall === name;
}

function errnoOf(error: unknown): number | undefined {
  if (typeof error !== 'object' || error === null || !('errno' in error)) return undefined;
  return typeof error.errno === 'number' ? error.errno : undefined;
}

/** Wraps an error of the file system; one that is already a `CodedError` passes unchanged. */
export function wrapFailure(path: string, operation: string, error: unknown): CodedError {
  if (error instanceof CodedError) return error;
  if (isNoSpace(error)) return noSpace(path, error);
  // Files are opened on first use, so any operation can fail for lack of a descriptor before it has begun.
  const isUnopened = isShortage(error) && operation !== 'create' && !isSystemCall(error, 'write');
  return ioFailure(path, isUnopened ? 'open' : operation, error);
}

/**
 * Whether an operation failed before anything was written or synced, and may succeed later: a file could not be
 * created or opened, although the store still has its directory and files.
 */
export function isBeforeWriting({ code, details, cause }: CodedError): boolean {
  if (code !== 'STORAGE_IO' || isStoreReplaced(cause) || LOST_DIRECTORY.has(errorCode(cause))) return false;
  return details['operation'] === 'create' || details['operation'] === 'open';
}

/** Whether an operation failed for lack of space, and left everything as it was. */
export function isNoSpaceFailure(error: unknown): boolean {
  return errorCode(error) === 'STORAGE_NO_SPACE';
}

/**
 * Whether a write that failed with this error can be rolled back: nothing of it is committed, and the next
 * one may succeed.
 */
export function isRefusal(error: unknown): error is CodedError {
  return error instanceof CodedError && (isNoSpaceFailure(error) || isBeforeWriting(error));
}

/** There is no store in the directory. */
export function storeMissing(directory: string, cause?: unknown): CodedError {
  return new CodedError('STORAGE_NOT_FOUND', `there is no store in ${directory}`, {
    details: { path: directory },
    cause,
  });
}

export function storeExists(directory: string): CodedError {
  return new CodedError('STORAGE_EXISTS', `a store already exists in ${directory}`, {
    details: { path: directory },
  });
}

/** A snapshot install did not finish, so the store holds only part of its data. */
export function storeIncomplete(directory: string): CodedError {
  return new CodedError(
    'STORAGE_INCOMPLETE',
    `the store in ${directory} contains a partly installed snapshot; ` +
      'if the installation failed, remove the directory and install it again',
    { details: { path: directory } },
  );
}

/** The target of a snapshot install is not empty. */
export function storeNotEmpty(directory: string, lastSequence: number): CodedError {
  return new CodedError(
    'STORAGE_NOT_EMPTY',
    'a snapshot can be installed only in a new store, ' +
      `but the store in ${directory} already has ${lastSequence} writes`,
    { details: { path: directory, lastSequence } },
  );
}
