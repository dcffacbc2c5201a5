/**
 * The operating errors of the engine. Errors of the store keep their code if they mean the same to the caller.
 * A failed write or sync becomes one of two errors: certainly not committed, or unknown.
 */
import { CodedError, errorCode } from '@htkv/state';
import { isStoreReplaced } from '@htkv/storage/internal';

const STORE_REPLACED =
  'the data directory or one of its files was removed or replaced while the store was open';

/** The engine was closed. Nothing was done. */
export function engineClosed(cause?: unknown): CodedError {
  return new CodedError('ENGINE_CLOSED', 'the engine is closed', { cause });
}

/** The snapshot was disposed. Nothing was done. */
export function snapshotDisposed(): CodedError {
  return new CodedError('ENGINE_SNAPSHOT_DISPOSED', 'the snapshot is disposed; take a new one');
}

/** The engine is a replica. Nothing was done. */
export function engineFollower(): CodedError {
  return new CodedError(
    'ENGINE_FOLLOWER',
    'cannot write directly to a replica (opened with follower: true); write to the cluster or source store',
  );
}

/** The directory is a replica, which would differ from the others after a write. Nothing was done. */
export function replicaDirectory(path: string): CodedError {
  return new CodedError(
    'ENGINE_FOLLOWER',
    `the store in ${path} is a cluster replica; ` +
      'open it with readOnly, or convert it to a standalone store with `htkvctl cluster leave`',
    { details: { path } },
  );
}

/** The write was not committed, and no write will be until the store is opened again. */
export function enginePoisoned(cause: unknown): CodedError {
  return new CodedError(
    'ENGINE_POISONED',
    isStoreReplaced(cause)
      ? `not committed: ${STORE_REPLACED}; open the store again`
      : 'not committed: writes are disabled after a failed write or sync; fix the cause and reopen the engine',
    { cause },
  );
}

/** The write may or may not survive: its group failed while it was being made durable. */
export function commitUnknown(cause: unknown): CodedError {
  if (errorCode(cause) === 'ENGINE_COMMIT_UNKNOWN') return cause as CodedError;
  return new CodedError(
    'ENGINE_COMMIT_UNKNOWN',
    isStoreReplaced(cause)
      ? `the write may or may not be committed: ${STORE_REPLACED}; open the store again, then read the key to find out`
      : 'the write may or may not be committed: writing or syncing it to disk failed; reopen the engine, then read the key to find out',
    { cause },
  );
}

/**
 * The error for callers that wait for a commit group, from what writing or syncing it has thrown. A store that
 * this has not poisoned has rolled the group back.
 */
export function commitFailure(cause: unknown, isPoisoned: boolean): CodedError {
  if (errorCode(cause) === 'STORAGE_ENDED') return engineClosed(cause);
  const isRolledBack = isNoSpace(cause) || (!isPoisoned && isIoFailure(cause));
  return isRolledBack ? cause : commitUnknown(cause);
}

/**
 * The error for the caller of a write that could not be applied. The write is not committed. If the store is
 * poisoned, no later write will be either; otherwise the store's own error gives the reason: no space, or a
 * record that could not be read.
 */
export function applyFailure(cause: Error, isPoisoned: boolean): Error {
  if (errorCode(cause) === 'STORAGE_ENDED') return engineClosed(cause);
  const hasStoppedWriting = isPoisoned && ['STORAGE_IO', 'STORAGE_POISONED'].includes(errorCode(cause) ?? '');
  return hasStoppedWriting ? enginePoisoned(cause) : cause;
}

function isIoFailure(cause: unknown): cause is CodedError {
  return errorCode(cause) === 'STORAGE_IO';
}

function isNoSpace(cause: unknown): cause is CodedError {
  return errorCode(cause) === 'STORAGE_NO_SPACE';
}

/** The result of a call that returns a promise without being an async function, and has thrown. */
export function rejected(error: Error): Promise<never> {
  return Promise.reject(error);
}
