/** `backup`: writes all entries of a store to one file, also while the store is in use, and verifies the file. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

import { metered, verifyFolderBackup, type OnBytes, type VerifiedFile } from '@htkv/backup/internal';
import { Option, type Command } from 'commander';
import { CodedError } from '@htkv/engine';
import {
  isDamage,
  readBackup,
  withSkipHint,
  writeBackupFile,
  type BackupContents,
  type WrittenFile,
} from '@htkv/engine/internal';

import {
  addBucketOptions,
  prefixOptionOf,
  findBucket,
  findTier,
  hasBucketFlags,
} from '../arguments/bucket.ts';
import { withBackupOf, type BackupSource, type BackupStream } from '../backup/backup-source.ts';
import { withMeter } from '../backup/meter.ts';
import {
  addAnyStoreCommand,
  jsonOption,
  storeOrFolderOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { readableBytes } from '../print/plain-table.ts';
import { counted } from '../terminal/counted.ts';
import { outputFailure, targetTaken, usage } from '../terminal/failure.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible } from '../terminal/interruption.ts';
import { printSkipped, skippedCounts } from '../terminal/lost-keys.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';

interface BackupCommandOptions extends JsonOption {
  readonly prefix?: string;
  readonly pointers?: boolean;
  readonly skipDamaged?: boolean;
}

const EXAMPLE = `htkvctl backup --data-dir ./kv-data kv-2026-11-28.backup
htkvctl restore kv-2026-11-28.backup ./kv-restored`;

export const addBackup: CommandDefinition = (program, context) => {
  const backup = addBucketOptions(addAnyStoreCommand(program, 'backup', EXAMPLE));
  prefixOptionOf(backup).description = "prefix of the cold tier's object names, not of keys (S3_PREFIX)";
  backup
    .summary('back up a store to a file')
    .description(
      'Write a point-in-time backup of the store to FILE, including versions and timestamps. Other ' +
        'programs can keep writing to the store. FILE appears only after it has been synced to disk and ' +
        'verified.\n\nValues offloaded to a cold tier are read from its bucket, and saved too. ' +
        'A folder of namespaces or shards is backed up as a whole, at a moment when none of its stores is being ' +
        'written. The command does not pause writers; if there is no such moment, it exits with code 4.',
    )
    .argument('<file>', "file to create, or '-' for standard output (not verified)")
    .option('--with-values', 'save the offloaded values, so that a restore needs no bucket (the default)')
    .addOption(
      new Option(
        '--pointers',
        'save only the locations of offloaded values, which the cold tier deletes in time',
      ).conflicts('withValues'),
    )
    .option('--skip-damaged', 'skip unreadable keys and list them')
    .addOption(jsonOption('{"entries":7,"bytes":640}'))
    .action(async (name: string, options: BackupCommandOptions, command: Command) => {
      const location = storeOrFolderOf(command, context);
      const withValues = options.pointers !== true;
      const readsBucket = withValues && typeof location === 'string';
      if (options.prefix !== undefined && !(readsBucket && findTier(context.io.env, command)))
        throw usage(
          "--prefix is the prefix of the cold tier's object names, and requires a bucket; " +
            'a backup contains the whole store, so for a range of keys use export --prefix',
        );
      if (!readsBucket && hasBucketFlags(command))
        throw usage('S3 options such as --bucket cannot be used with --pointers or --url');
      // Flags are checked at once, and variables only for a store that needs them.
      if (hasBucketFlags(command)) findBucket(context.io.env, command);
      const source = {
        location,
        withValues,
        skipDamaged: options.skipDamaged === true,
        findBucket: () => findBucket(context.io.env, command),
      };
      const save = <Result>(
        write: (stream: BackupStream, onBytes: OnBytes) => Promise<Result>,
      ): Promise<Result> =>
        interruptible(context.io, (signal) =>
          withBackupOf(context, source, (stream) =>
            withMeter(context, signal, (onBytes) => write(stream, onBytes)),
          ).catch((error: unknown) => {
            throw isDamage(error) && !source.skipDamaged ? withSkipHint(error) : error;
          }),
        );
      if (name === STANDARD_STREAM) {
        if (options.json === true)
          throw usage('--json cannot be used when the backup goes to standard output');
        const { entries, skipped } = await save((stream, onBytes) =>
          toOutput(context, source, stream, onBytes),
        );
        await context.stdout.flush();
        await printSkipped(context.stderr, skipped);
        const written = entries === undefined ? 'the backup is' : counted(entries, 'entries');
        await say(context, `${written} on standard output, not verified; restore verifies the backup`);
        return;
      }
      const file = pathOf(name, context.io.env);
      if (existsSync(file)) throw targetTaken(file, 'choose a new file name');
      if (typeof location === 'string') requireOutsideStores(file, location);
      const { skipped, ...written } = await save((stream, onBytes) => toFile(file, source, stream, onBytes));
      await printSkipped(context.stderr, skipped);
      if (options.json === true) await context.stdout.writeJson({ ...written, ...skippedCounts(skipped) });
      else {
        const { entries, bytes, stores, valuesOutside = 0 } = written;
        const folder = stores === undefined ? '' : ` of ${counted(stores, 'stores')}`;
        const rest = valuesOutside === 0 ? '' : `; ${valuesOutside} of the values stay in object storage`;
        await say(
          context,
          `${counted(entries, 'entries')}${folder}, ${readableBytes(bytes)}, verified, in ${file}${rest}`,
        );
      }
    });
};

async function toFile(
  file: string,
  source: BackupSource,
  stream: BackupStream,
  onBytes: OnBytes,
): Promise<VerifiedFile> {
  const verify = ({ path, bytes, chunks }: WrittenFile): Promise<BackupContents> =>
    stream.skippedInFolder === undefined
      ? verifySnapshot(metered(chunks, onBytes, bytes), source)
      : verifyFolderBackup(path, onBytes);
  try {
    return await writeBackupFile(file, metered(stream.chunks, onBytes), verify);
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    const { path } = error.details;
    if (error.code === 'STORAGE_EXISTS') throw targetTaken(String(path), 'choose a new file name');
    throw path === resolve(file) ? outputFailure(error.cause) : error;
  }
}

/** A snapshot is decoded as it passes, so that a response that a proxy has cut short is no success. */
async function toOutput(
  { stdout }: CommandContext,
  source: BackupSource,
  { chunks, skippedInFolder }: BackupStream,
  onBytes: OnBytes,
): Promise<Partial<BackupContents>> {
  if (skippedInFolder !== undefined) {
    for await (const chunk of metered(chunks, onBytes)) await stdout.write(chunk);
    return { skipped: skippedInFolder() };
  }
  async function* written(): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of metered(chunks, onBytes)) {
      await stdout.write(chunk);
      yield chunk;
    }
  }
  return verifySnapshot(written(), source);
}

async function verifySnapshot(
  chunks: AsyncIterable<Uint8Array>,
  { withValues }: BackupSource,
): Promise<BackupContents> {
  const { contents } = await readBackup(chunks);
  // An older server ignores `withValues`.
  if (withValues && contents.valuesOutside !== undefined)
    throw new CodedError(
      'SERVER_NOT_SUPPORTED',
      'the server has not sent the offloaded values; upgrade it, back up its directory, or pass --pointers',
    );
  return contents;
}
