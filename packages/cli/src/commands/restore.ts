/** `restore`: creates a new store from a backup file or a continuous backup, or copies one range of the latter into a store. */
import { createReadStream, statSync } from 'node:fs';
import { join } from 'node:path';

import { Option, type Command } from 'commander';
import { CodedError } from '@htkv/engine';

import { addBucketOptions, findBucket, findTier } from '../arguments/bucket.ts';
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
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import { buildDirectory } from '../store/build-directory.ts';
import { logSizeOf, logSizeOption, type LogSizeOption } from '../store/log-size.ts';
import { counted } from '../terminal/counted.ts';
import { usage } from '../terminal/failure.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible, untilAborted } from '../terminal/interruption.ts';
import type { InputStream } from '../terminal/io.ts';
import { printSkipped, skippedCounts } from '../terminal/lost-keys.ts';
import { TargetFile } from '../transfer/target-file.ts';

interface RestoreOptions extends EncodingOptions, JsonOption, LogSizeOption, PointOptions {
  readonly prefix?: string;
  readonly namespace?: string;
  readonly deleteOthers?: boolean;
  readonly yes?: boolean;
}

const EXAMPLE = `htkvctl restore kv-2026-11-28.backup ./kv-restored
htkvctl restore --from s3://backups/shop --at 2026-12-24T09:30:00Z ./kv-restored
htkvctl restore --from s3://backups/shop --at 2026-12-24T09:30:00Z --prefix order/ --url http://127.0.0.1:8080`;

const OF_RANGE = ['--namespace', '--delete-others', '--yes', '--hex', '--base64', '--data-dir', '--token'];

export const addRestore: CommandDefinition = (program, context) => {
  const restore = addCommand(program, 'restore', EXAMPLE)
    .summary('make a store from a backup, or bring a range of keys back')
    .usage('[options] <file> <dir> | --from <url> <dir> | --from <url> --prefix <prefix>')
    .description(
      'Make a new store, or folder of namespaces or shards, in DIR from a backup file, or with --from from a continuous backup. ' +
        'The backup is verified, the new store is checked, and DIR opens only ' +
        'when it is complete. A directory that is not empty is refused. If values are in a bucket, and that is named as for the ' +
        'command tier, their objects are looked for: exit code 5 if any is missing, and DIR has everything else.\n\n' +
        'With --from and --prefix, write the keys with that prefix, as they were, to the store of --data-dir or --url, when you have ' +
        'confirmed it. That takes many commits; after a failure run it again. Records of users and API keys are left alone.',
    )
    .argument('[file]', "what backup or a server has written; '-' is standard input")
    .argument('[dir]', 'directory that is empty or not there yet')
    .addOption(fromOption());
  for (const option of pointOptions()) restore.addOption(option);
  addBucketOptions(restore).options.find(({ long }) => long === '--prefix')!.description =
    'with --from: only keys that begin with TEXT; else what the names of all objects of a cold tier begin with (S3_PREFIX)';
  addEncodingOptions(addServerOptions(restore.addOption(dataDirOption())), 'the prefix of keys')
    .option('--namespace <name>', 'with --prefix: the keys of this namespace, which has to exist')
    .option('--delete-others', 'with --prefix: also delete the keys that the range did not have then')
    .option('-y, --yes', 'with --prefix: do not ask')
    .addOption(logSizeOption('that of the saved store, or twice the size of the backup file if that is more'))
    .addOption(
      jsonOption(
        `{"entries":7}; with --from {${REPORT_JSON}}; with a bucket that was checked also "objectsSound":true; ` +
          'for a range {"at":1798104600000,"line":"...","written":7,"deleted":0}',
      ),
    )
    .action(async (first: string | undefined, second: string | undefined, options: RestoreOptions) => {
      if (options.from !== undefined && second !== undefined)
        throw usage('expected FILE or --from, got both');
      if (options.from !== undefined && options.prefix !== undefined)
        return copyBack(context, restore, first);
      if (serverOption(restore, 'url') !== undefined)
        throw usage('expected --url only with --from and --prefix: a new store needs a directory');
      refuseGiven(restore, OF_RANGE, 'only with --from and --prefix');
      if (options.from !== undefined) return fromContinuous(context, restore, required(first, 'dir'));
      refuseGiven(
        restore,
        pointOptions().map(({ long }) => long!),
        'only with --from',
      );
      if (/^s3:\/\//i.test(first ?? '')) throw usage('expected --from before the URL of a continuous backup');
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
  const bucket = findBucket(env, command);
  const {
    entries,
    valuesOutside = 0,
    skipped,
  } = await interruptible(context.io, (signal) =>
    buildDirectory(target, async (dataDir, scratch) => {
      const path = name === STANDARD_STREAM ? undefined : pathOf(name, env);
      if (path !== undefined && !statSync(path).isFIFO())
        return restoreFile(context, { file: path, dataDir, maxLogSize, signal });
      const file = await spool(path === undefined ? stdin : createReadStream(path), scratch, signal);
      return restoreFile(context, { file, dataDir, maxLogSize, signal }).catch((error: unknown) => {
        if (error instanceof Error) error.message = error.message.replace(file, path ?? 'standard input');
        throw error;
      });
    }),
  );
  await printSkipped(context.stderr, skipped);
  const damages =
    valuesOutside === 0 ? undefined : await checkRestoredObjects(context, target, valuesOutside, bucket);
  const isWhole = valuesOutside === 0 || damages === 0;
  if (options.json === true)
    await context.stdout.writeJson({
      entries,
      ...(damages !== undefined && { objectsSound: isWhole }),
      ...skippedCounts(skipped),
    });
  else await say(context, counted(entries, `entries in ${target}, ${isWhole ? 'checked, ' : ''}on disk`));
  requireObjects(damages);
}

async function fromContinuous(context: CommandContext, command: Command, directory: string): Promise<void> {
  const options = command.opts<RestoreOptions>();
  const { env } = context.io;
  const target = { dataDir: pathOf(directory, env), maxLogSize: logSizeOf(options) };
  const restored = await restoreState(context, pointOf(command, context), target, findTier(env, command));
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
  refuseGiven(command, ['--max-log-gb'], 'only for a new store');
  const restore = {
    point: pointOf(command, context),
    location: storeLocationOf(command, context, directory),
    prefix: keyArgument(options.prefix!, encodingOf(options), 'PREFIX'),
    tier: findTier(context.io.env, command),
    namespace,
    deleteOthers,
  };
  const others = deleteOthers ? ', and delete those that it did not have' : '';
  await confirmOrRefuse(context, `Overwrite the keys of the range with those of the backup${others}?`, yes);
  const { at, line, written, deleted, damaged } = await restoreRange(context, restore);
  if (damaged.length > 0)
    await say(context, `objects are missing or damaged, and were not needed: ${damaged.join(', ')}`);
  if (options.json === true) return context.stdout.writeJson({ at: +at, line, written, deleted });
  const removal = deleteOthers ? `, ${counted(deleted, 'keys')} deleted` : '';
  await say(context, `${counted(written, 'entries')} written as of ${at.toISOString()}${removal}, on disk`);
}

function required(argument: string | undefined, name: string): string {
  if (argument === undefined) throw usage(`missing required argument '${name}'`);
  return argument;
}

function refuseGiven(command: Command, flags: readonly string[], when: string): void {
  const given = flags.find((flag) => command.getOptionValue(new Option(flag).attributeName()) !== undefined);
  if (given !== undefined) throw usage(`expected ${given} ${when}`);
}

function requireObjects(damages: number | undefined): void {
  if ((damages ?? 0) === 0) return;
  const message =
    'objects of the backup are missing or damaged, or the bucket or prefix is wrong; the rest is restored';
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
