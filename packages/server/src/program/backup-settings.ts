/** The variables of the continuous backup. */
import type { BucketSettings } from '@htkv/backup';
import { accessFrom, NO_CREDENTIALS, TIME_OR_NEVER, TIMEOUT, type Syntax } from '@htkv/tiering/internal';

import { choiceOf, configFailure, wrong, type Environment } from './variables.ts';

export interface BackupSettings {
  readonly url: string;
  /** Undefined for a directory. */
  readonly s3: BucketSettings | undefined;
  readonly intervalMs: number | undefined;
  readonly keepMs: number | undefined;
  readonly prune: boolean;
  /** Whether an empty directory is filled from the backup. */
  readonly restores: boolean;
}

const OF_BACKUP = ['BACKUP_INTERVAL', 'BACKUP_KEEP', 'BACKUP_PRUNE', 'BACKUP_RESTORE'];
const INTERVAL_MS_MAX = 86_400_000;

/** Undefined without `BACKUP_URL`. Throws `SERVER_CONFIG`, and a `RangeError` for `S3_*` variables that contradict each other. */
export function backupOf(env: Environment): BackupSettings | undefined {
  const url = env['BACKUP_URL'];
  if (url === undefined) {
    // Else a server that is meant to restore would serve an empty store.
    if (env['BACKUP_RESTORE'] === 'true') throw configFailure('BACKUP_RESTORE requires BACKUP_URL');
    return undefined;
  }
  const isBucket = /^s3:\/\/[\w.-]+(?:\/[^?#]*)?$/i.test(url);
  // The message leaves the text out, which may have a password. One letter before a colon is a drive of Windows.
  if (!isBucket && /^\s|^["']|^(?!file:)[a-z][\w+.-]+:/i.test(url))
    throw configFailure('BACKUP_URL must be s3://bucket/prefix or a directory');
  const s3 = isBucket ? accessFrom({ env, wrong }) : undefined;
  if (isBucket && s3 === undefined) throw configFailure(`BACKUP_URL requires ${NO_CREDENTIALS}`);
  const restores = choiceOf(env, 'BACKUP_RESTORE', ['true', 'false']) === 'true';
  if (restores && env['CLUSTER_SERVERS'] !== undefined)
    throw configFailure(
      'BACKUP_RESTORE cannot be used with CLUSTER_SERVERS, because an empty node copies its data from the others; to restore a whole cluster, use htkvctl restore',
    );
  const intervalMs = timeOf(env, 'BACKUP_INTERVAL', TIMEOUT);
  if ((intervalMs ?? 0) > INTERVAL_MS_MAX)
    throw wrong('BACKUP_INTERVAL', 'at most 1d', env['BACKUP_INTERVAL']!);
  const prune = choiceOf(env, 'BACKUP_PRUNE', ['true', 'false']) === 'true';
  return { url, s3, intervalMs, keepMs: timeOf(env, 'BACKUP_KEEP', TIME_OR_NEVER), prune, restores };
}

/** The variables that change nothing with these settings, and why. */
export function unusedBackupVariables(
  env: Environment,
  backup: BackupSettings | undefined,
): (readonly [string, string])[] {
  const used = backup === undefined ? [] : ['BACKUP_URL', ...OF_BACKUP];
  return Object.keys(env)
    .filter((name) => name.startsWith('BACKUP_') && !used.includes(name))
    .map((name) => [
      name,
      OF_BACKUP.includes(name) ? 'nothing is backed up without BACKUP_URL' : 'the server has no such setting',
    ]);
}

function timeOf(env: Environment, name: string, { parse, expected }: Syntax): number | undefined {
  const text = env[name];
  if (text === undefined) return undefined;
  const milliseconds = parse(text);
  if (typeof milliseconds === 'number') return milliseconds;
  throw wrong(name, expected, text);
}
