/** The options of a backup as text, in which a guest hands them to an owner that was opened without them. */
import { Buffer } from 'node:buffer';

import { backupFailure } from '../base/failure.ts';
import { openBucket } from '../bucket/open-bucket.ts';
import type { ContinuousBackupOptions } from './continuous-backup.ts';

interface Handed {
  readonly options: ContinuousBackupOptions;
  /** In Base64, the one for writing first. */
  readonly keys: readonly string[];
  /** The id of the bucket, which also depends on the environment of a process. */
  readonly id: string | undefined;
}

/** Undefined if the options contain code. Credentials that come from the environment are not included. */
export async function encodeOptions(given: ContinuousBackupOptions): Promise<string | undefined> {
  const { masterKey: _, onFailure: __, ...options } = given;
  if (typeof options.to !== 'string' || typeof options.s3?.credentials === 'function') return undefined;
  const bucket = await openBucket(given.to, given);
  bucket.close();
  const keys = bucket.keys.map((key) => Buffer.from(key).toString('base64'));
  // JSON has no infinity.
  const keepMs = options.keepMs && Math.min(options.keepMs, Number.MAX_VALUE);
  return JSON.stringify({ options: { ...options, keepMs }, keys, id: bucket.id } satisfies Handed);
}

/** Rejects with `BACKUP_UNRELATED` if they name another location in this process. */
export async function decodeOptions(text: string): Promise<ContinuousBackupOptions> {
  const revive = (name: string, value: unknown): unknown =>
    name === 'expiration' ? new Date(value as string) : value === Number.MAX_VALUE ? Infinity : value;
  const { options, keys, id } = JSON.parse(text, revive) as Handed;
  const [writing, ...reading] = keys.map((key) => Buffer.from(key, 'base64'));
  const bucket = await openBucket(options.to, options);
  bucket.close();
  if (bucket.id !== id)
    throw backupFailure(
      'BACKUP_UNRELATED',
      'the process that owns the store has other S3 variables; give all processes the same ones, or pass the option s3',
    );
  return { ...options, masterKey: writing && { writing, reading } };
}
