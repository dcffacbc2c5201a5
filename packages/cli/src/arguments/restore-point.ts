/** The options that name a continuous backup, and one state in it. */
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { BackupSource, RestorePoint } from '@htkv/backup';

import type { CommandContext } from '../context/command-context.ts';
import { usage } from '../terminal/failure.ts';
import { pathOf } from '../terminal/file-argument.ts';
import { findAccess } from './bucket.ts';
import { findMasterKeys, masterKeyOption, oldMasterKeyOption } from './master-key.ts';
import { instantOf } from './time-argument.ts';

export interface PointOptions {
  readonly from?: string;
  readonly at?: number;
  readonly line?: string;
  readonly allowUnencrypted?: boolean;
}

export function fromOption(otherwise = ''): Option {
  return new Option('--from <url>', `continuous backup: s3://bucket/prefix, or a directory${otherwise}`);
}

/** The options besides `--from`. */
export function pointOptions(): Option[] {
  return [
    new Option(
      '--at <time>',
      'point in time to restore, such as 2026-12-24T09:30:00Z (default: the latest commit)',
    ).argParser(instant),
    new Option(
      '--line <line>',
      'id of the timeline to restore, as printed by backups list; required if timelines conflict',
    ),
    masterKeyOption(),
    oldMasterKeyOption(),
    new Option('--allow-unencrypted', 'with a master key, also accept objects that are not encrypted'),
  ];
}

/** The backup of `--from`, else that of `BACKUP_URL`. Throws `CLI_USAGE`. */
export function sourceOf(command: Command, { io: { env } }: CommandContext): BackupSource {
  const from = command.opts<PointOptions>().from ?? env['BACKUP_URL'] ?? '';
  if (from === '')
    throw usage('the backup location is missing; pass --from with s3://bucket/prefix or a directory');
  return /^s3:\/\//i.test(from) ? { from, s3: findAccess(env, command) } : { from: pathOf(from, env) };
}

/** Throws `CLI_USAGE` or `CLI_INPUT`. */
export function pointOf(command: Command, context: CommandContext): RestorePoint {
  const { at, line, allowUnencrypted } = command.opts<PointOptions>();
  return {
    ...sourceOf(command, context),
    at,
    line,
    allowUnencrypted,
    masterKey: findMasterKeys(command, context),
  };
}

function instant(text: string): number {
  const milliseconds = instantOf(text);
  if (milliseconds !== undefined) return milliseconds;
  throw new InvalidArgumentError(
    'Use a date and time with a time zone, such as 2026-12-24T09:30:00Z or 2026-12-24T10:30+01:00, or milliseconds since the epoch.',
  );
}
