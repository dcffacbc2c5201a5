/** The operating errors of namespaces. */
import { CodedError } from '@htkv/state';
import { ArgumentRangeError } from '@htkv/state/internal';

/** The storage is closed; nothing was done. */
export function storageClosed(): CodedError {
  return new CodedError('NAMESPACES_CLOSED', 'the storage is closed');
}

/** `dataDir` is the directory of a store, which would no longer open with engines inside it. */
export function directoryOfStore(path: string): CodedError {
  return new CodedError(
    'STORAGE_FOREIGN_FILE',
    `${path} contains a store, so it cannot be the dataDir for namespaces; ` +
      'choose another dataDir, or open that store and pass it as `store`',
    { details: { path } },
  );
}

/** Replaces the advice of `STORAGE_LOCKED` to use `open`, which cannot open the directories of a storage. */
export function withLockAdvice(error: unknown): unknown {
  if (!(error instanceof CodedError) || error.code !== 'STORAGE_LOCKED') return error;
  return error.withRemedy(
    'close the other StorageManager first. To share namespaces between processes, keep them in a shared store: StorageManager.open({ store: db.store })',
  );
}

export function namespaceNotFound(name: string): CodedError {
  return new CodedError('NAMESPACES_NOT_FOUND', `the namespace ${JSON.stringify(name)} does not exist`);
}

export function unnamedNotFound(id: string): CodedError {
  return new CodedError(
    'NAMESPACES_NOT_FOUND',
    `unknown id ${JSON.stringify(id)}; pass an id returned by listUnnamedNamespaces() or GET /admin/unnamed-namespaces`,
  );
}

/**
 * The file is valid but lacks the namespace; nothing was loaded. `name` is undefined if the caller has not
 * chosen among several.
 */
export function namespaceNotSaved(name: string | undefined, path: string, count: number): CodedError {
  const problem =
    name === undefined
      ? 'cannot determine which namespace to load from'
      : `cannot find the namespace ${JSON.stringify(name)} in`;
  return new CodedError(
    'NAMESPACES_NOT_FOUND',
    `${problem} the snapshot ${path} (namespaces in the file: ${count}); ` +
      'select one with the `from` option, or use loadAll',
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
    `${name} must be at least the current number of ${unit} (${total}), received ${limit}`,
  );
}

export function tooManyConflicts(attempts: number): CodedError {
  return new CodedError(
    'ENGINE_CONFLICT',
    `the write conflicted with other writers of the namespace in all ${attempts} attempts; retry later`,
  );
}

/** Another storage has taken a load for abandoned, and deleted its keys. */
export function loadAbandoned(): CodedError {
  return new CodedError(
    'ENGINE_CONFLICT',
    'loading the namespace took more than an hour and was cancelled by another StorageManager; load it again',
  );
}

export function noSystemKeys(): CodedError {
  return new CodedError(
    'ENGINE_UNSUPPORTED',
    'namespaces require a store with system keys, such as a SingleNodeEngine, a tiered store or a cluster',
  );
}

export function systemKeysRefused(): CodedError {
  return new CodedError('ENGINE_UNSUPPORTED', 'a namespace does not support system keys');
}

/** A storage over one open store was asked for more than one shard. */
export function notSharded(): CodedError {
  return new CodedError(
    'NAMESPACES_NOT_SHARDED',
    'multiple shards cannot be used with the `store` option; use dataDir instead',
  );
}

export function noSnapshotDir(): CodedError {
  return new CodedError(
    'NAMESPACES_NO_SNAPSHOT_DIR',
    'saving and loading snapshots requires the snapshotDir option',
  );
}

export function snapshotNotFound(path: string, cause: unknown): CodedError {
  return new CodedError('NAMESPACES_SNAPSHOT_NOT_FOUND', `the snapshot file ${path} does not exist`, {
    details: { path },
    cause,
  });
}

/** `reason` says what is wrong. Nothing was loaded. */
export function snapshotDamaged(path: string, reason: string, cause?: unknown): CodedError {
  return new CodedError('NAMESPACES_SNAPSHOT_DAMAGED', `cannot load the snapshot ${path}: ${reason}`, {
    details: { path },
    cause,
  });
}

/** A save has failed. An earlier snapshot of this name is still there. */
export function saveFailed(path: string, cause: unknown): CodedError {
  return new CodedError(
    'NAMESPACES_SAVE_FAILED',
    `cannot write the snapshot ${path}; see the error's cause`,
    {
      details: { path },
      cause,
    },
  );
}

export function autosaveExists(name: string): CodedError {
  return new CodedError(
    'NAMESPACES_AUTOSAVE_EXISTS',
    `the autosave task for the namespace ${JSON.stringify(name)} is already running`,
  );
}

export function autosaveForeign(path: string): CodedError {
  return new CodedError(
    'NAMESPACES_AUTOSAVE_FOREIGN',
    `an autosave would replace ${path}, which is damaged, or was saved by another storage or a copy of this one. To continue from it, load it ` +
      'with loadNamespace and its option replace, or with loadAll in a storage opened without that autosave; otherwise move it aside, or choose another file name',
    { details: { path } },
  );
}

export function autosaveNotFound(name: string): CodedError {
  return new CodedError(
    'NAMESPACES_AUTOSAVE_NOT_FOUND',
    `there is no autosave task for the namespace ${JSON.stringify(name)}`,
  );
}

export function catalogReadOnly(): CodedError {
  return new CodedError(
    'STORAGE_READ_ONLY',
    'the namespaces are read-only, because a store has lost writes and the affected keys are unknown; restore or salvage it',
  );
}

/** Autosave would replace a whole snapshot by one that only seems so. */
export function uncertainSnapshot(): CodedError {
  return new CodedError(
    'STORAGE_CORRUPT',
    'cannot save a snapshot, because the store has lost writes and the affected keys are unknown; ' +
      'salvage it first',
  );
}

/** Names the namespace and the remedies, if `cause` reports a missing or wrong shard. */
export function lostStore(name: string, cause: unknown): CodedError | undefined {
  if (!(cause instanceof CodedError)) return undefined;
  const { code, problem, details } = cause;
  if (code !== 'SHARDING_WRONG_SHARD' && code !== 'SHARDING_SHARD_MISSING') return undefined;
  const remedy =
    'put the shard back, restore a backup, ' +
    'or pass engine: { tolerateDamage: true } to use the other namespaces';
  return new CodedError(
    code,
    `a shard of the namespace ${JSON.stringify(name)} is missing from the data directory or was replaced ` +
      `(${problem})`,
    { cause, details, remedy },
  );
}
