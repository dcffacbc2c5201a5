/** `restore`: creates a new store from a backup file or a continuous backup, or copies one range of the latter into a store. */
import { createReadStream, statSync } from 'node:fs';
import { join } from 'node:path';

import { Option, type Command } from 'commander';
import { CodedError, errorCode } from '@htkv/engine';
import { isPostgresUrl } from '@htkv/store/internal';

import {
  addBucketOptions,
  findBucket,
  findTier,
  noBucket,
  prefixOptionOf,
  type Bucket,
} from '../arguments/bucket.ts';
import { keyArgument } from '../arguments/key-argument.ts';
import { fromOption, pointOf, pointOptions, type PointOptions } from '../arguments/restore-point.ts';
import { restoreFile } from '../backup/restore-file.ts';
import { restoreRange } from '../backup/restore-range.ts';
import { REPORT_JSON, reportJson, restoreState } from '../backup/restore-state.ts';
import { checkRestoredObjects } from '../backup/restored-objects.ts';
import {
  addCommand,
  addEncodingOptions,
  addServerOptions,
  dataDirOption,
  encodingOf,
  jsonOption,
  serverOption,
  storeLocationOf,
  type CommandContext,
  type EncodingOptions,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { notOnPostgres } from '../context/postgres-location.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import { buildDirectory } from '../store/build-directory.ts';
import { logSizeOf, logSizeOption, type LogSizeOption } from '../store/log-size.ts';
import { counted } from '../terminal/counted.ts';
import { inputFailure, usage } from '../terminal/failure.ts';
import { isFile, pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible, untilAborted } from '../terminal/interruption.ts';
import type { InputStream, Io } from '../terminal/io.ts';
import { printSkipped, skippedCounts } from '../terminal/lost-keys.ts';
import { TargetFile } from '../transfer/target-file.ts';

interface RestoreOptions extends EncodingOptions, JsonOption, LogSizeOption, PointOptions {
  readonly keyPrefix?: string;
  readonly s3Prefix?: string;
  readonly namespace?: string;
  readonly deleteOthers?: boolean;
  readonly restoreUsers?: boolean;
  readonly yes?: boolean;
}

const EXAMPLE = `htkvctl restore kv-2026-11-28.backup ./kv-restored
htkvctl restore --from s3://backups/shop --at 2026-12-24T09:30:00Z ./kv-restored
htkvctl restore --from s3://backups/shop --at 2026-12-24T09:30:00Z --key-prefix order/ --url http://127.0.0.1:8080`;

const OF_RANGE = ['--namespace', '--delete-others', '--yes', '--hex', '--base64', '--token'];

export const addRestore: CommandDefinition = (program, context) => {
  const restore = addCommand(program, 'restore', EXAMPLE)
    .summary('restore a store, or a range of keys, from a backup')
    .usage('[options] <file> <dir> | --from <url> <dir> | --from <url> --key-prefix <prefix>')
    .description(
      'Restore a backup file, or with --from a continuous backup, into DIR. Use --at for a point-in-time restore. ' +
        'The result is verified, and cannot be opened until it is complete. With --bucket, also check that ' +
        'offloaded values exist; if any are missing, restore the rest and exit with code 5.\n\n' +
        'With --from and --key-prefix, restore only the keys with that prefix into the existing store at --data-dir ' +
        'or --url, after confirmation. Users and API keys are not changed. This is not atomic: if it fails, run it again. ' +
        'A collection or queue is replaced as a whole, so its newer entries are deleted.',
    )
    .argument('[file]', "backup file, or '-' for standard input")
    .argument('[dir]', 'new or empty directory')
    .addOption(fromOption());
  for (const option of pointOptions()) restore.addOption(option);
  restore.option(
    '--restore-users',
    'with --from: restore the users and API keys of that time too, instead of keeping the latest ones',
  );
  // Here it could mean keys or objects, so it is only recognised in order to be refused.
  prefixOptionOf(addBucketOptions(restore)).hideHelp();
  restore.option('--s3-prefix <prefix>', "prefix of the cold tier's object names (S3_PREFIX)");
  addEncodingOptions(addServerOptions(restore.addOption(dataDirOption())), 'the key prefix')
    .option('--key-prefix <prefix>', 'with --from: restore only the keys that start with PREFIX')
    .option('--namespace <name>', 'with --key-prefix: restore within this existing namespace')
    .option(
      '--delete-others',
      'with --key-prefix: also delete matching keys that are not in the restored state',
    )
    .option('-y, --yes', 'with --key-prefix: do not ask for confirmation')
    .addOption(logSizeOption("the original's limit, or twice the size of the backup file if that is larger"))
    .addOption(
      jsonOption(
        `{"entries":7}, and "users" and "apiKeys" if there are any; with --from {${REPORT_JSON}}; if the cold tier was checked, also "objectsSound":true; ` +
          'with --key-prefix {"at":1798104600000,"line":"...","written":7,"deleted":0}',
      ),
    )
    .action(async (first: string | undefined, second: string | undefined, options: RestoreOptions) => {
      if (options.from !== undefined && second !== undefined)
        throw usage('FILE cannot be combined with --from');
      refuseGiven(restore, ['--prefix'], 'is ambiguous; use --key-prefix or --s3-prefix');
      if (options.from !== undefined && options.keyPrefix !== undefined)
        return copyBack(context, restore, first);
      if (isPostgresUrl(serverOption(restore, 'url') ?? '')) throw notOnPostgres(restore);
      if (serverOption(restore, 'url') !== undefined)
        throw usage(
          '--url requires --from and --key-prefix; a whole store can only be restored into a directory',
        );
      const form = options.from === undefined ? 'FILE' : '--from URL';
      refuseGiven(
        restore,
        ['--data-dir'],
        `requires --from and --key-prefix; to restore a whole store, use restore ${form} DIR`,
      );
      refuseGiven(restore, OF_RANGE, 'requires --from and --key-prefix');
      if (options.from !== undefined) return fromContinuous(context, restore, required(first, 'dir'));
      refuseGiven(
        restore,
        ['--key-prefix', '--restore-users', ...pointOptions().map(({ long }) => long!)],
        'requires --from',
      );
      if (/^s3:\/\//i.test(first ?? ''))
        throw usage('to restore a continuous backup, pass its URL with --from');
      return fromFile(context, restore, required(first, 'file'), required(second, 'dir'));
    });
};

async function fromFile(
  context: CommandContext,
  command: Command,
  name: string,
  directory: string,
): Promise<void> {
  const options = command.opts<RestoreOptions>();
  const { env, stdin } = context.io;
  const target = pathOf(directory, env);
  const maxLogSize = logSizeOf(options);
  const bucket = findBucket(withTierPrefix(env, options), command);
  if (bucket === undefined && options.s3Prefix !== undefined) throw noBucket();
  const {
    entries,
    valuesOutside = 0,
    skipped,
    users,
    apiKeys,
  } = await interruptible(context.io, (signal) =>
    buildDirectory(target, async (dataDir, scratch) => {
      const path = name === STANDARD_STREAM ? undefined : pathOf(name, env);
      if (path !== undefined && !isPipe(path))
        return restoreFile(context, { file: path, dataDir, maxLogSize, signal });
      const file = await spool(path === undefined ? stdin : createReadStream(path), scratch, signal);
      return restoreFile(context, { file, dataDir, maxLogSize, signal }).catch((error: unknown) => {
        if (error instanceof Error) error.message = error.message.replace(file, path ?? 'standard input');
        throw error;
      });
    }),
  ).catch((error: unknown) => {
    if (errorCode(error) !== 'CLI_INPUT' || !isFile(target)) throw error;
    const message = `${target} is a file, not a new or empty directory; the order is restore FILE DIR`;
    throw new CodedError('CLI_INPUT', message, { cause: error });
  });
  await printSkipped(context.stderr, skipped);
  if (users > 0)
    await say(
      context,
      `${counted(users, 'users')} and ${apiKeys} API ${apiKeys === 1 ? 'key' : 'keys'} restored as they were; repeat any later revocations and password changes`,
    );
  const damages =
    valuesOutside === 0 ? undefined : await checkRestoredObjects(context, target, valuesOutside, bucket);
  const isWhole = valuesOutside === 0 || damages === 0;
  if (options.json === true)
    await context.stdout.writeJson({
      entries,
      ...(users > 0 && { users, apiKeys }),
      ...(damages !== undefined && { objectsSound: isWhole }),
      ...skippedCounts(skipped),
    });
  else await say(context, counted(entries, `entries in ${target}, ${isWhole ? 'checked, ' : ''}on disk`));
  requireObjects(damages);
}

function isPipe(path: string): boolean {
  try {
    return statSync(path).isFIFO();
  } catch (cause) {
    throw inputFailure(`cannot read the backup ${path}`, cause);
  }
}

async function fromContinuous(context: CommandContext, command: Command, directory: string): Promise<void> {
  const options = command.opts<RestoreOptions>();
  const { env } = context.io;
  const target = {
    dataDir: pathOf(directory, env),
    maxLogSize: logSizeOf(options),
    restoreUsers: options.restoreUsers,
  };
  const restored = await restoreState(context, pointOf(command, context), target, tierOf(context, command));
  const { entries, at, hasValuesOutside } = restored.report;
  const checked = !hasValuesOutside || restored.damages === 0 ? 'checked, ' : '';
  if (options.json === true) await context.stdout.writeJson(reportJson(restored));
  else
    await say(
      context,
      counted(entries, `entries as of ${at.toISOString()} in ${target.dataDir}, ${checked}on disk`),
    );
  requireObjects(restored.damages);
}

async function copyBack(
  context: CommandContext,
  command: Command,
  directory: string | undefined,
): Promise<void> {
  const options = command.opts<RestoreOptions>();
  const { namespace, deleteOthers = false, yes = false } = options;
  refuseGiven(command, ['--max-log-gb', '--restore-users'], 'cannot be combined with --key-prefix');
  const restore = {
    point: pointOf(command, context),
    location: storeLocationOf(command, context, directory),
    prefix: keyArgument(options.keyPrefix!, encodingOf(options), 'PREFIX'),
    tier: tierOf(context, command),
    namespace,
    deleteOthers,
  };
  const others = deleteOthers
    ? ', and delete those that are not in the backup'
    : ', and replace matching collections and queues';
  await confirmOrRefuse(context, `Overwrite the matching keys with their backed-up values${others}?`, yes);
  const { at, line, written, deleted, damaged } = await restoreRange(context, restore);
  if (damaged.length > 0)
    await say(
      context,
      `the restore did not need these missing or damaged backup objects: ${damaged.join(', ')}`,
    );
  if (options.json === true) return context.stdout.writeJson({ at: +at, line, written, deleted });
  const removal = deleteOthers || deleted > 0 ? `, ${counted(deleted, 'keys')} deleted` : '';
  await say(context, `${counted(written, 'entries')} written as of ${at.toISOString()}${removal}, on disk`);
}

function tierOf({ io: { env } }: CommandContext, command: Command): Bucket | undefined {
  return findTier(withTierPrefix(env, command.opts<RestoreOptions>()), command);
}

function withTierPrefix(env: Io['env'], { s3Prefix }: RestoreOptions): Io['env'] {
  return s3Prefix === undefined ? env : { ...env, S3_PREFIX: s3Prefix };
}

function required(argument: string | undefined, name: string): string {
  if (argument === undefined) throw usage(`missing required argument '${name}'`);
  return argument;
}

function refuseGiven(command: Command, flags: readonly string[], problem: string): void {
  const given = flags.find((flag) => command.getOptionValue(new Option(flag).attributeName()) !== undefined);
  if (given !== undefined) throw usage(`${given} ${problem}`);
}

function requireObjects(damages: number | undefined): void {
  if ((damages ?? 0) === 0) return;
  const message =
    'offloaded values are missing or damaged, and everything else was restored; check --bucket and --s3-prefix';
  throw new CodedError('CLI_DAMAGE_FOUND', message);
}

/** Copies a pipe to a file in `directory`, and returns its path: a restore needs the size and the end of a backup first. */
async function spool(pipe: InputStream, directory: string, signal: AbortSignal): Promise<string> {
  const path = join(directory, 'standard-input');
  const file = TargetFile.create(path);
  try {
    for await (const chunk of untilAborted(pipe, signal)) file.write(chunk);
    file.sync();
  } finally {
    file.close();
  }
  return path;
}
