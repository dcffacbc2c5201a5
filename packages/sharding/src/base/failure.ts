/** The operating errors of sharded stores. */
import { CodedError } from '@htkv/state';

/** Some shards have their part of a batch. The others get theirs with the next batch, or when the store is opened. */
export function batchUnfinished(cause: unknown): CodedError {
  return new CodedError(
    'SHARDING_BATCH_UNFINISHED',
    'a shard did not take its part of a batch: it gets it before the next batch, or when the store is opened again',
    { cause },
  );
}

export function shardMissing(expected: number, found: number): CodedError {
  return new CodedError(
    'SHARDING_SHARD_MISSING',
    `expected ${expected} shards, got ${found}; pass all of them, or \`open\``,
    { details: { expected, found } },
  );
}

export function wrongShard(index: number, found: string): CodedError {
  return new CodedError('SHARDING_WRONG_SHARD', `expected shard ${index} of the store, got ${found}`, {
    details: { index, found },
  });
}

export function recordCorrupt(what: string, cause?: unknown): CodedError {
  return new CodedError('SHARDING_RECORD_CORRUPT', `expected ${what}, found other bytes`, { cause });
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
    'a shard has lost writes of unknown keys, so all are open for reading only',
  );
}
