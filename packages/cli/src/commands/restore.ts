/** `restore`: creates a new store from a backup, which is verified first. */
import { createReadStream, mkdtempSync, rmSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import type { Command } from 'commander';
import { CborEntries, entriesOf } from '@htkv/client/internal';
import { CodedError, type SingleNodeEngine } from '@htkv/engine';

import { addBucketOptions, findBucket } from '../arguments/bucket.ts';
import { beginsSnapshot, isFolderBackup, verifyBackup, type VerifiedFile } from '../backup/backup-file.ts';
import { readFolderBackup } from '../backup/folder-backup.ts';
import { checkRestoredObjects } from '../backup/restored-objects.ts';
import {
  addCommand,
  jsonOption,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { progressOf } from '../context/progress.ts';
import { say } from '../context/say.ts';
import {
  buildDirectory,
  buildStore,
  fillStore,
  requireEmptyTarget,
  type NewStore,
} from '../store/build-store.ts';
import { logSizeOf, logSizeOption, type LogSizeOption } from '../store/log-size.ts';
import { counted } from '../terminal/counted.ts';
import { makeDirectory } from '../terminal/directories.ts';
import { damageFound, interrupted, outputFailure } from '../terminal/failure.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible, untilAborted } from '../terminal/interruption.ts';
import type { InputStream } from '../terminal/io.ts';
import { importEntries } from '../transfer/import-entries.ts';
import { TargetFile } from '../transfer/target-file.ts';

type Restored = Pick<VerifiedFile, 'entries' | 'valuesOutside'>;

const EXAMPLE = `htkvctl restore kv-2026-11-28.backup ./kv-restored`;

const SAVED_NAMESPACES =
  'the file is one of saveAll or saveNamespace: this store has its raw records, and no namespaces; loadAll of a StorageManager restores those';

export const addRestore: CommandDefinition = (program, context) => {
  addBucketOptions(addCommand(program, 'restore', EXAMPLE))
    .summary('make a store from a backup')
    .description(
      'Make a new store, or folder of namespaces or shards, in DIR from a backup. The backup is verified first, the new store is checked, and DIR appears ' +
        'when it is complete. A directory that is not empty is refused. If values are in a bucket, and that is named as for the ' +
        'command tier, their objects are looked for: exit code 5 if any is missing, and DIR has everything else.',
    )
    .argument('<file>', "what backup or a server has written; '-' is standard input")
    .argument('<dir>', 'directory that is empty or not there yet')
    .addOption(logSizeOption('64, or twice the size of the backup if that is more'))
    .addOption(jsonOption('{"entries":7}; with a bucket that was checked also "objectsSound":true'))
    .action(async (name: string, directory: string, words: JsonOption & LogSizeOption, command: Command) => {
      const { env, stdin } = context.io;
      const target = pathOf(directory, env);
      requireEmptyTarget(target);
      const bucket = findBucket(env, command);
      const { entries, valuesOutside = 0 } = await interruptible(context.io, (signal) =>
        name === STANDARD_STREAM
          ? withFileOf(stdin, dirname(resolve(target)), signal, (file) =>
              restore(context, file, target, words, signal),
            )
          : restore(context, pathOf(name, env), target, words, signal),
      );
      const damages =
        valuesOutside === 0 ? undefined : await checkRestoredObjects(context, target, valuesOutside, bucket);
      const isWhole = valuesOutside === 0 || damages === 0;
      if (words.json === true)
        await context.stdout.writeJson({ entries, ...(damages !== undefined && { objectsSound: isWhole }) });
      else await say(context, counted(entries, `entries in ${target}, ${isWhole ? 'checked, ' : ''}on disk`));
      if ((damages ?? 0) > 0) {
        const message =
          'objects of the backup are missing or damaged, or the bucket or prefix is wrong; the rest is restored';
        throw new CodedError('CLI_DAMAGE_FOUND', message);
      }
    });
};

/** Keeps `stdin` in a file in `directory` for as long as `use` takes: a backup is read twice. */
async function withFileOf<Result>(
  stdin: InputStream,
  directory: string,
  signal: AbortSignal,
  use: (file: string) => Promise<Result>,
): Promise<Result> {
  let folder: string;
  try {
    makeDirectory(directory);
    folder = mkdtempSync(join(directory, '.htkvctl-restore-'));
  } catch (error) {
    throw outputFailure(error);
  }
  try {
    const path = join(folder, 'standard-input');
    const file = TargetFile.create(path);
    try {
      for await (const chunk of untilAborted(stdin, signal)) file.write(chunk);
      file.sync();
    } finally {
      file.close();
    }
    return await use(path);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function restore(
  context: CommandContext,
  file: string,
  dataDir: string,
  words: LogSizeOption,
  signal: AbortSignal,
): Promise<Restored> {
  if (isFolderBackup(file))
    return restoreFolder(context, file, { dataDir, maxLogSize: logSizeOf(words) }, signal);
  // Records take more space in a log than in a backup.
  const target = { dataDir, maxLogSize: logSizeOf(words, 2 * statSync(file).size) };
  if (beginsSnapshot(file)) {
    const { entries, valuesOutside, isOfNamespaces } = await buildStore(target, signal, async (engine) => ({
      ...(await engine.installSnapshot(createReadStream(file))),
      isOfNamespaces: holdsSavedNamespaces(engine),
    }));
    if (isOfNamespaces) await say(context, SAVED_NAMESPACES);
    return { entries, valuesOutside };
  }
  const { cborCodec } = await import('../transfer/cbor-sequence.ts');
  const progress = progressOf(context);
  try {
    const backup = await verifyBackup(file, async (done, total) => {
      if (signal.aborted) throw interrupted();
      await progress.at(done, total, 'of the backup verified');
    });
    await progress.end();
    return await buildStore(target, signal, async (engine) => {
      const { done } = await importEntries(engine, entriesOf(backup.body(), new CborEntries(cborCodec)), {
        skip: 0,
        keepsVersions: true,
        signal,
        onDurable: (entries) => progress.at(entries, backup.entries, `${entries} entries`),
      });
      // The digest is valid, so the file was written with a wrong number of entries.
      if (done !== backup.entries && !signal.aborted) throw damageFound(1);
      await progress.end();
      return { entries: done };
    });
  } finally {
    await progress.end();
  }
}

/**
 * A file of `saveAll` is a portable snapshot too. Its first record, under a key of three zero bytes, names
 * its first namespace.
 */
function holdsSavedNamespaces(engine: SingleNodeEngine): boolean {
  // A value in object storage cannot be read here, and such a file has none.
  if (engine.stats().hasValuesOutside) return false;
  return /^\{"name":".*","config":/s.test(new TextDecoder().decode(engine.get(new Uint8Array(3))));
}

/** The folder appears with all of its stores, or not at all. */
async function restoreFolder(
  context: CommandContext,
  file: string,
  { dataDir: target, maxLogSize }: NewStore,
  signal: AbortSignal,
): Promise<Restored> {
  const progress = progressOf(context);
  const onBytes = async (done: number, total: number): Promise<void> => {
    if (signal.aborted) throw interrupted();
    await progress.at(done, total, 'of the backup read');
  };
  let restored: VerifiedFile;
  try {
    restored = await buildDirectory(target, (directory) =>
      readFolderBackup(file, onBytes, (snapshot, index) =>
        fillStore({ dataDir: join(directory, String(index)), maxLogSize }, signal, (engine) =>
          engine.installSnapshot(snapshot),
        ),
      ),
    );
  } finally {
    await progress.end();
  }
  await say(context, `a folder of ${counted(restored.stores ?? 0, 'stores')}`);
  return restored;
}
