/** `backup`: writes all entries of a store to one file, also while the store is in use, and verifies the file. */
import { existsSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';

import type { Command } from 'commander';
import { CodedError, type SingleNodeEngine } from '@htkv/engine';

import {
  addBucketOptions,
  findBucket,
  hasBucketFlags,
  noBucket,
  openBucket,
  type Bucket,
} from '../arguments/bucket.ts';
import {
  BACKUP_START,
  backupDigest,
  backupEnd,
  beginsBackup,
  beginsSnapshot,
  isFolderBackup,
  verifyBackup,
  verifySnapshot,
  type VerifiedFile,
} from '../backup/backup-file.ts';
import { folderBackup, verifyFolderBackup } from '../backup/folder-backup.ts';
import { readFolder } from '../backup/folder-moment.ts';
import {
  addAnyStoreCommand,
  jsonOption,
  placeOrFolderOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { readStore } from '../context/open-store.ts';
import { progressOf } from '../context/progress.ts';
import { say } from '../context/say.ts';
import { folderAt, partNote } from '../context/store-folder.ts';
import type { ServerLocation, StoreLocation } from '../context/store-location.ts';
import { readableBytes } from '../print/plain-table.ts';
import { isNodeDirectory, valuesAtOtherNodes } from '../store/node-directory.ts';
import { askServer } from '../store/server-admin.ts';
import { counted } from '../terminal/counted.ts';
import { syncDirectory } from '../terminal/directories.ts';
import { interrupted, outputFailure, targetTaken, usage } from '../terminal/failure.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible } from '../terminal/interruption.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';
import { TargetFile } from '../transfer/target-file.ts';

interface BackupWords extends JsonOption {
  readonly withValues?: boolean;
}

interface BackupSource {
  readonly location: StoreLocation;
  /** Whether offloaded values are saved too. For a directory, they are read from `bucket`. */
  readonly withValues: boolean;
  readonly bucket: Bucket | undefined;
}

interface BackupTarget {
  readonly write: (piece: Uint8Array | string) => Promise<void> | void;
}

const EXAMPLE = `htkvctl backup --data-dir ./kv-data kv-2026-11-28.backup
htkvctl restore kv-2026-11-28.backup ./kv-restored`;

export const addBackup: CommandDefinition = (program, context) => {
  addBucketOptions(addAnyStoreCommand(program, 'backup', EXAMPLE))
    .summary('save all entries of a store, also of one in use, to one file')
    .description(
      'Write all entries, with versions and times, to FILE, as they are at the moment the command opens ' +
        'the store; a service may keep writing. FILE appears when it is complete, on disk, and was read ' +
        'back and verified. Of values in object storage it only has pointers, unless --with-values is ' +
        'given. A folder of namespaces or shards is saved whole, at a moment when nothing writes to it.',
    )
    .argument('<file>', "a new file, or '-' for standard output, which is not read back")
    .option('--with-values', 'also save the values in object storage, so that a restore needs no bucket')
    .addOption(jsonOption('{"entries":7,"bytes":640}'))
    .action(async (name: string, words: BackupWords, command: Command) => {
      const location = placeOrFolderOf(command, context);
      const withValues = words.withValues === true;
      const readsBucket = withValues && typeof location === 'string';
      if (!readsBucket && hasBucketFlags(command))
        throw usage('expected a bucket only with --with-values and a directory');
      const source = {
        location,
        withValues,
        bucket: readsBucket ? findBucket(context.io.env, command) : undefined,
      };
      if (name === STANDARD_STREAM) {
        if (words.json === true) throw usage('--json needs a file: standard output carries the backup');
        const { stdout } = context;
        const entries = await interruptible(context.io, (signal) =>
          save(context, source, signal, (write) => write(stdout)),
        );
        await stdout.flush();
        const written = entries === undefined ? 'the backup is' : counted(entries, 'entries');
        await say(context, `${written} on standard output, not verified: restore does that`);
        return;
      }
      const file = pathOf(name, context.io.env);
      if (existsSync(file)) throw targetTaken(file, 'the name of a new file');
      if (typeof location === 'string') requireOutsideStores(file, location);
      const written = await interruptible(context.io, (signal) =>
        backupToFile(context, source, file, signal),
      );
      if (words.json === true) await context.stdout.writeJson(written);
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

/** Writes the backup beside `file`, and renames it when it is verified. */
async function backupToFile(
  context: CommandContext,
  source: BackupSource,
  file: string,
  signal: AbortSignal,
): Promise<VerifiedFile> {
  const partial = `${file}.partial`;
  try {
    await save(context, source, signal, async (write) => {
      removePartial(partial);
      const target = TargetFile.create(partial);
      try {
        const entries = await write(target);
        target.sync();
        return entries;
      } finally {
        target.close();
      }
    });
    const verified = await verify(context, partial, signal);
    // An older server ignores `withValues`.
    if (source.withValues && (verified.valuesOutside ?? 0) > 0)
      throw new CodedError('SERVER_NOT_SUPPORTED', 'the server has not sent the values in object storage');
    moveIntoPlace(partial, file);
    return verified;
  } finally {
    removePartial(partial);
  }
}

/** Writes a backup to a target, and returns the number of entries if it is known. */
type Write = (target: BackupTarget) => Promise<number | undefined>;

/** Opens what `source` names, and calls `withTarget`, again if a store must be opened again. */
async function save(
  context: CommandContext,
  source: BackupSource,
  signal: AbortSignal,
  withTarget: (write: Write) => Promise<number | undefined>,
): Promise<number | undefined> {
  const { location, withValues } = source;
  if (typeof location !== 'string')
    return withTarget((target) => copyBackup(location, withValues, target, signal));
  const folder = folderAt(location);
  if (folder === undefined) {
    const note = partNote(location);
    if (note !== undefined) await say(context, note);
    return readStore(location, (engine) =>
      withTarget((target) => writeBackup(context, source, engine, target, signal)),
    );
  }
  for (const name of folder.others) await say(context, `${name} is no store of the folder, and is left out`);
  return readFolder(folder, (engines) =>
    withTarget((target) =>
      copy(
        folderBackup(engines, (engine) => snapshotOf(source, engine)),
        target,
        signal,
      ),
    ),
  );
}

async function copy(
  pieces: AsyncIterable<Uint8Array | string>,
  target: BackupTarget,
  signal: AbortSignal,
): Promise<undefined> {
  for await (const piece of pieces) {
    if (signal.aborted) throw interrupted();
    await target.write(piece);
  }
}

/**
 * Removes the partial file of an interrupted backup. Any other file at `path` stays, and is refused later.
 */
function removePartial(path: string): void {
  if (existsSync(path) && (beginsBackup(path) || beginsSnapshot(path))) rmSync(path);
}

/** Copies a server's backup, which is a portable snapshot. */
async function copyBackup(
  location: ServerLocation,
  withValues: boolean,
  target: BackupTarget,
  signal: AbortSignal,
): Promise<undefined> {
  return copy(
    piecesOf(await askServer(location, 'GET', withValues ? 'backup?withValues=true' : 'backup'), location),
    target,
    signal,
  );
}

/** A server that fails after it has begun to send can only close the connection. */
async function* piecesOf({ body }: Response, { url }: ServerLocation): AsyncGenerator<Uint8Array> {
  try {
    yield* body!;
  } catch (cause) {
    const message = `the server at ${url} has not sent the whole backup; its log may say why`;
    throw new CodedError('CLIENT_UNREACHABLE', message, { cause });
  }
}

/** Returns the number of entries. */
async function writeBackup(
  context: CommandContext,
  source: BackupSource,
  engine: SingleNodeEngine,
  target: BackupTarget,
  signal: AbortSignal,
): Promise<number> {
  // Only a portable snapshot can carry tier pointers and system keys.
  const { hasValuesOutside, hasSystemKeys } = engine.stats();
  if (hasValuesOutside && isNodeDirectory(engine)) throw valuesAtOtherNodes();
  if (hasValuesOutside || hasSystemKeys) {
    await copy(snapshotOf(source, engine), target, signal);
    return engine.size;
  }
  const { encodeCborEntry } = await import('../transfer/cbor-sequence.ts');
  const progress = progressOf(context);
  const digest = backupDigest().update(BACKUP_START);
  const total = engine.size;
  let entries = 0;
  try {
    await target.write(BACKUP_START);
    for await (const key of engine.keys()) {
      if (signal.aborted) throw interrupted();
      const entry = engine.getEntry(key);
      // The entry may have expired since its key was read.
      if (entry === undefined) continue;
      const bytes = encodeCborEntry({ ...entry, key });
      digest.update(bytes);
      await target.write(bytes);
      entries += 1;
      await progress.at(entries, total, `${entries} entries`);
    }
    await target.write(backupEnd(entries, digest));
    return entries;
  } finally {
    await progress.end();
  }
}

async function* snapshotOf(
  { withValues, bucket }: BackupSource,
  engine: SingleNodeEngine,
): AsyncGenerator<Uint8Array, void, undefined> {
  if (!withValues || !engine.stats().hasValuesOutside) {
    yield* await engine.takeSnapshot();
    return;
  }
  if (bucket === undefined) throw noBucket();
  const store = await openBucket(engine, bucket);
  try {
    yield* await store.takeFullSnapshot();
  } finally {
    await store.close();
  }
}

async function verify(context: CommandContext, path: string, signal: AbortSignal): Promise<VerifiedFile> {
  const progress = progressOf(context);
  const onBytes = async (done: number, total: number): Promise<void> => {
    if (signal.aborted) throw interrupted();
    await progress.at(done, total, 'verified');
  };
  try {
    if (isFolderBackup(path)) return await verifyFolderBackup(path, onBytes);
    if (beginsSnapshot(path)) return await verifySnapshot(path, onBytes);
    const { entries, bytes } = await verifyBackup(path, onBytes);
    return { entries, bytes };
  } finally {
    await progress.end();
  }
}

function moveIntoPlace(partial: string, file: string): void {
  try {
    renameSync(partial, file);
    syncDirectory(dirname(file));
  } catch (error) {
    throw outputFailure(error);
  }
}
