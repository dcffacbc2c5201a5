/** `restore`: creates a new store from a backup, and verifies both. */
import { createReadStream, statSync } from 'node:fs';
import { join } from 'node:path';

import type { Command } from 'commander';
import { CodedError } from '@htkv/engine';

import { addBucketOptions, findBucket } from '../arguments/bucket.ts';
import { restoreFile } from '../backup/restore-file.ts';
import { checkRestoredObjects } from '../backup/restored-objects.ts';
import {
  addCommand,
  jsonOption,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { buildDirectory } from '../store/build-directory.ts';
import { logSizeOption, type LogSizeOption } from '../store/log-size.ts';
import { counted } from '../terminal/counted.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible, untilAborted } from '../terminal/interruption.ts';
import type { InputStream } from '../terminal/io.ts';
import { printSkipped, skippedCounts } from '../terminal/lost-keys.ts';
import { TargetFile } from '../transfer/target-file.ts';

const EXAMPLE = `htkvctl restore kv-2026-11-28.backup ./kv-restored`;

export const addRestore: CommandDefinition = (program, context) => {
  addBucketOptions(addCommand(program, 'restore', EXAMPLE))
    .summary('make a store from a backup')
    .description(
      'Make a new store, or folder of namespaces or shards, in DIR from a backup. The backup is verified, the new store is checked, and DIR opens only ' +
        'when it is complete. A directory that is not empty is refused. If values are in a bucket, and that is named as for the ' +
        'command tier, their objects are looked for: exit code 5 if any is missing, and DIR has everything else.',
    )
    .argument('<file>', "what backup or a server has written; '-' is standard input")
    .argument('<dir>', 'directory that is empty or not there yet')
    .addOption(logSizeOption('that of the saved store, or twice the size of the backup if that is more'))
    .addOption(jsonOption('{"entries":7}; with a bucket that was checked also "objectsSound":true'))
    .action(
      async (name: string, directory: string, options: JsonOption & LogSizeOption, command: Command) => {
        const { env, stdin } = context.io;
        const target = pathOf(directory, env);
        const bucket = findBucket(env, command);
        const {
          entries,
          valuesOutside = 0,
          skipped,
        } = await interruptible(context.io, (signal) =>
          buildDirectory(target, async (dataDir, scratch) => {
            const path = name === STANDARD_STREAM ? undefined : pathOf(name, env);
            if (path !== undefined && !statSync(path).isFIFO())
              return restoreFile({ context, file: path, dataDir, options, signal });
            const file = await spool(path === undefined ? stdin : createReadStream(path), scratch, signal);
            return restoreFile({ context, file, dataDir, options, signal }).catch((error: unknown) => {
              if (error instanceof Error)
                error.message = error.message.replace(file, path ?? 'standard input');
              throw error;
            });
          }),
        );
        await printSkipped(context.stderr, skipped);
        const damages =
          valuesOutside === 0
            ? undefined
            : await checkRestoredObjects(context, target, valuesOutside, bucket);
        const isWhole = valuesOutside === 0 || damages === 0;
        if (options.json === true)
          await context.stdout.writeJson({
            entries,
            ...(damages !== undefined && { objectsSound: isWhole }),
            ...skippedCounts(skipped),
          });
        else
          await say(context, counted(entries, `entries in ${target}, ${isWhole ? 'checked, ' : ''}on disk`));
        if ((damages ?? 0) > 0) {
          const message =
            'objects of the backup are missing or damaged, or the bucket or prefix is wrong; the rest is restored';
          throw new CodedError('CLI_DAMAGE_FOUND', message);
        }
      },
    );
};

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
