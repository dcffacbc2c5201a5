/** The operating errors of namespaces. */
import { ArgumentRangeError, CodedError } from '@htkv/state';

/** The storage is closed; nothing was done. */
export function storageClosed(): CodedError {
  return new CodedError('NAMESPACES_CLOSED', 'the storage is closed');
}

/** `dataDir` is the directory of a store, which would no longer open with engines inside it. */
export function directoryOfStore(path: string): CodedError {
  return new CodedError(
    'STORAGE_FOREIGN_FILE',
    `expected a folder for namespaces, and ${path} is a store: choose another dataDir, or open that store and pass it as store`,
    { details: { path } },
  );
}

export function namespaceNotFound(name: string): CodedError {
  return new CodedError('NAMESPACES_NOT_FOUND', `expected a namespace ${JSON.stringify(name)}, found none`);
}

export function unnamedNotFound(id: string): CodedError {
  return new CodedError(
    'NAMESPACES_NOT_FOUND',
    `expected an unnamed namespace with the id ${JSON.stringify(id)}, found none`,
  );
}

/**
 * The file is valid but lacks the namespace; nothing was loaded. `name` is undefined if the caller has not
 * chosen among several.
 */
export function namespaceNotSaved(name: string | undefined, path: string, count: number): CodedError {
  const expected = name === undefined ? 'one namespace' : `a namespace ${JSON.stringify(name)}`;
  return new CodedError(
    'NAMESPACES_NOT_FOUND',
    `expected ${expected} among the ${count} of ${path}: name one of them with the option from, or use loadAll`,
    { details: { path } },
  );
}

export function namespaceExists(name: string): CodedError {
  return new CodedError('NAMESPACES_EXISTS', `the namespace ${JSON.stringify(name)} already exists`);
}

export function tooManyNamespaces(maxNamespaces: number): CodedError {
  return new CodedError('NAMESPACES_TOO_MANY', `Maximum number of namespaces (${maxNamespaces}) reached`, {
    details: { maxNamespaces },
  });
}

export function keyAbsent(): CodedError {
  return new CodedError('NAMESPACES_KEY_ABSENT', 'Key not found for update');
}

export function namespaceFull(maxKeys: number): CodedError {
  return new CodedError('NAMESPACES_FULL', `Maximum number of keys (${maxKeys}) reached for this namespace`, {
    details: { maxKeys },
  });
}

export function valueTooLarge(size: number, maxValueSize: number): CodedError {
  return new CodedError(
    'NAMESPACES_VALUE_TOO_LARGE',
    `Value size ${size} exceeds maximum allowed size ${maxValueSize}`,
    { details: { size, maxValueSize } },
  );
}

export function totalTooLarge(maxTotalSize: number): CodedError {
  return new CodedError(
    'NAMESPACES_FULL',
    `Maximum total size (${maxTotalSize}) reached for this namespace`,
    {
      details: { maxTotalSize },
    },
  );
}

/** A limit would be less than the `total` that the namespace has. */
export function belowTotal(name: string, unit: string, total: number, limit: number): RangeError {
  return new ArgumentRangeError(
    `expected ${name} to be at least the number of ${unit}, ${total}, got ${limit}`,
  );
}

export function tooManyConflicts(attempts: number): CodedError {
  return new CodedError(
    'ENGINE_CONFLICT',
    `other writers of the namespace were first in ${attempts} attempts`,
  );
}

/** Another storage has taken a load for abandoned, and deleted its keys. */
export function loadAbandoned(): CodedError {
  return new CodedError(
    'ENGINE_CONFLICT',
    'another storage has ended this load, which took more than an hour',
  );
}

export function noSystemKeys(): CodedError {
  return new CodedError(
    'ENGINE_UNSUPPORTED',
    'expected an engine, a tier or a cluster as the store of namespaces',
  );
}

export function systemKeysRefused(): CodedError {
  return new CodedError('ENGINE_UNSUPPORTED', 'expected keys of users: a namespace has no system keys');
}

/** A storage over one open store was asked for more than one shard. */
export function notSharded(): CodedError {
  return new CodedError(
    'NAMESPACES_NOT_SHARDED',
    'expected a storage with a dataDir; one over an open store has one shard',
  );
}

export function noSnapshotDir(): CodedError {
  return new CodedError('NAMESPACES_NO_SNAPSHOT_DIR', 'expected a storage with a snapshotDir, got none');
}

export function snapshotNotFound(path: string, cause: unknown): CodedError {
  return new CodedError('NAMESPACES_SNAPSHOT_NOT_FOUND', `expected a snapshot at ${path}, found no file`, {
    details: { path },
    cause,
  });
}

/** `found` says what is wrong. Nothing was loaded. */
export function snapshotDamaged(path: string, found: string, cause?: unknown): CodedError {
  return new CodedError(
    'NAMESPACES_SNAPSHOT_DAMAGED',
    `expected a whole snapshot at ${path}, found ${found}`,
    {
      details: { path },
      cause,
    },
  );
}

/** A save has failed. An earlier snapshot of this name is still there. */
export function saveFailed(path: string, cause: unknown): CodedError {
  return new CodedError('NAMESPACES_SAVE_FAILED', `cannot write ${path}`, { details: { path }, cause });
}

export function autosaveExists(what: string): CodedError {
  return new CodedError('NAMESPACES_AUTOSAVE_EXISTS', `the autosave task of ${what} already runs`);
}

export function autosaveNotFound(what: string): CodedError {
  return new CodedError('NAMESPACES_AUTOSAVE_NOT_FOUND', `expected an autosave task of ${what}, found none`);
}

export function catalogReadOnly(): CodedError {
  return new CodedError(
    'STORAGE_READ_ONLY',
    'a store of the namespaces has lost writes of unknown keys, and is open for reading only',
  );
}

/** Autosave would replace a whole snapshot by one that only seems so. */
export function uncertainSnapshot(): CodedError {
  return new CodedError(
    'STORAGE_CORRUPT',
    'no snapshot is saved of a store that has lost writes of unknown keys; salvage it first',
  );
}

/** Names the namespace and the ways on, if `cause` says that a store of its folder is not the one that it was. */
export function lostStore(name: string, cause: unknown): CodedError | undefined {
  if (!(cause instanceof CodedError)) return undefined;
  const { code, message, details } = cause;
  if (code !== 'SHARDING_WRONG_SHARD' && code !== 'SHARDING_SHARD_MISSING') return undefined;
  const advice =
    'put that store back, restore a backup, or use the other namespaces with engine: { tolerateDamage: true }';
  return new CodedError(
    code,
    `the namespace ${JSON.stringify(name)} lacks a store of its folder: ${message}; ${advice}`,
    { cause, details },
  );
}
