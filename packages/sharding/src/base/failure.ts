/** The operating errors of sharded stores. */
import { CodedError, errorCode } from '@htkv/state';

/** Whether a shard had no space for a write, of which it has then kept nothing. */
export function isOutOfSpace(error: unknown): boolean {
  const code = errorCode(error);
  return code === 'STORAGE_NO_SPACE' || code === 'STORAGE_FULL';
}

/** A batch is committed, but its result in a shard is unknown. */
export function batchUnfinished(cause: unknown): CodedError {
  return new CodedError(
    'SHARDING_BATCH_UNFINISHED',
    'a shard failed to write its part of a batch; do not retry, ' +
      'because the batch is committed, and will be completed when the shard works again',
    { cause },
  );
}

export function shardMissing(expected: number, found: number): CodedError {
  return new CodedError(
    'SHARDING_SHARD_MISSING',
    `the store has ${expected} shards, but was opened with only ${found}`,
    {
      details: { expected, found },
      remedy: 'pass all of them, or set the `open` option to a function that opens the others',
    },
  );
}

export function wrongShard(index: number, found: string): CodedError {
  return new CodedError('SHARDING_WRONG_SHARD', `wrong store passed as shard ${index}: it is ${found}`, {
    details: { index, found },
    remedy: 'pass the existing shards in their original order, and only empty stores as new shards',
  });
}

export function recordCorrupt(what: string, cause?: unknown): CodedError {
  return new CodedError(
    'SHARDING_RECORD_CORRUPT',
    `the shard metadata is corrupt: cannot decode ${what}; restore all shards from a backup`,
    { cause },
  );
}

/** `expected` says what would work. Nothing was done. */
export function notSupported(expected: string): CodedError {
  return new CodedError('ENGINE_UNSUPPORTED', expected);
}

/** The store is closed; nothing was done. */
export function storeClosed(): CodedError {
  return new CodedError('SHARDING_CLOSED', 'the store is closed');
}

export function shardUncertain(): CodedError {
  return new CodedError(
    'STORAGE_READ_ONLY',
    'all shards are read-only, because one has lost writes and the affected keys are unknown; restore or salvage it',
  );
}
