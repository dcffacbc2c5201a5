/** Fills a new directory from a backup of any kind. */
import { createReadStream, statSync } from 'node:fs';
import { join } from 'node:path';

import { CodedError, errorCode, type BackupReport, type SingleNodeEngine } from '@htkv/engine';
import { installBackup, type BackupContents } from '@htkv/engine/internal';
import { ArgumentTypeError } from '@htkv/state/internal';
import { checkKnownOptions } from '@htkv/store';
import { AUTH_KEYS } from '@htkv/store/internal';

import { checkSignal } from '../base/check-options.ts';
import { fillTarget } from '../base/restore-target.ts';
import { AccessRecords } from '../restore/access-records.ts';
import { beginHistoryOfFile } from '../restore/own-history.ts';
import {
  beginsSnapshot,
  isFolderBackup,
  metered,
  statedPosition,
  unreadable,
  verifyDigest,
  type OnBytes,
} from './backup-file.ts';
import { fillStore, storeDamaged } from './fill-store.ts';
import { readFolderBackup } from './folder-backup.ts';
import { repairAfterLoss } from './repair-after-loss.ts';

export interface FileRestoreOptions {
  /** A file from `engine.backup()` or `htkvctl backup`. */
  readonly file: string;
  /** A directory that is empty or does not exist. */
  readonly dataDir: string;
  /** Default: the original store's limit or twice the file size, whichever is greater. */
  readonly maxLogSize?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface FileRestoreReport extends Omit<BackupReport, 'bytes'> {
  /** How many users and API keys were restored. They are as they were at the time of the backup. */
  readonly users: number;
  readonly apiKeys: number;
  /** Warnings for the operator, such as repairs for keys that the backup skipped. */
  readonly warnings: readonly string[];
}

interface Run extends FileRestoreOptions {
  readonly onBytes: OnBytes;
  readonly notes: string[];
  readonly access: { users: number; apiKeys: number };
}

const LOG_BYTES_MAX = 2 ** 40;

const SAVED_NAMESPACES =
  'the file was written by saveAll or saveNamespace, so its namespaces were restored as plain keys; ' +
  'to get the namespaces back, load the file with StorageManager.loadAll';

/**
 * Restores a backup file into `dataDir`. The directory cannot be opened until it is complete and verified; a
 * failure leaves it unchanged. Rejects with `BACKUP_DAMAGED`, `BACKUP_TARGET_TAKEN`, or `STORAGE_IO` if the
 * file cannot be read.
 */
export async function restoreFile(options: FileRestoreOptions): Promise<FileRestoreReport> {
  checkKnownOptions(options, ['file', 'dataDir', 'maxLogSize', 'signal'], 'options');
  const { file, signal } = options;
  if (typeof file !== 'string') throw new ArgumentTypeError('file must be the path of a backup file');
  checkSignal(signal);
  return fillTarget(options.dataDir, (dataDir) =>
    unpackFile({ ...options, dataDir }, async () => signal?.throwIfAborted()).catch((error: Error) => {
      throw error !== signal?.reason && 'syscall' in error ? unreadable(file, error) : error;
    }),
  );
}

/** Writes directly to `dataDir`, which the caller removes after a failure. */
export async function unpackFile(options: FileRestoreOptions, onBytes: OnBytes): Promise<FileRestoreReport> {
  const run: Run = { ...options, onBytes, notes: [], access: { users: 0, apiKeys: 0 } };
  return { ...(await restoreAnyKind(run)), ...run.access, warnings: run.notes };
}

function restoreAnyKind(run: Run): Promise<BackupContents> {
  const { file, onBytes } = run;
  if (isFolderBackup(file)) return restoreFolder(run);
  const { size } = statSync(file);
  // Records take more space in a log than in a backup.
  return beginsSnapshot(file)
    ? restoreStore(run, metered(createReadStream(file), onBytes, size), 2 * size)
    : restoreEntries(run, 2 * size);
}

async function restoreFolder(run: Run): Promise<BackupContents> {
  const restored = await readFolderBackup(run.file, run.onBytes, async (snapshot, index) => {
    const notes: string[] = [];
    const contents = await restoreStore(
      { ...run, notes, dataDir: join(run.dataDir, String(index)) },
      snapshot,
      0,
    );
    run.notes.push(...notes.map((note) => `store ${index}: ${note}`));
    return contents;
  });
  run.notes.push(`a folder of ${restored.stores} ${restored.stores === 1 ? 'store' : 'stores'}`);
  return restored;
}

async function restoreStore(
  { file, dataDir, maxLogSize: given, signal, notes, access }: Run,
  snapshot: AsyncGenerator<Uint8Array, void, undefined>,
  logBytesMin: number,
): Promise<BackupContents> {
  const first = await snapshot.next();
  const start = first.done === true ? [] : [first.value];
  async function* whole(): AsyncGenerator<Uint8Array, void, undefined> {
    yield* start;
    yield* snapshot;
  }
  try {
    const position = await statedPosition(start);
    const maxLogSize = given ?? logSizeFor(Math.max(logBytesMin, position?.maxLogSize ?? 0));
    return await fillStore({ dataDir, maxLogSize }, signal, async (engine) => {
      const contents = await installBackup(engine, whole());
      await beginHistoryOfFile(engine, position?.takenAt ?? 0, contents.skipped === undefined);
      if (contents.skipped !== undefined) notes.push(...(await repairAfterLoss(engine, contents.skipped)));
      if (holdsSavedNamespaces(engine)) notes.push(SAVED_NAMESPACES);
      await countAccess(engine, access);
      return contents;
    });
  } catch (cause) {
    if (errorCode(cause) !== 'STATE_MALFORMED_SNAPSHOT') throw cause;
    const message = `${file} is truncated or damaged: ${(cause as Error).message} (STATE_MALFORMED_SNAPSHOT)`;
    throw new CodedError('BACKUP_DAMAGED', message, { details: { path: file }, cause });
  } finally {
    await snapshot.return();
  }
}

/** The format `htkv-backup 1`, which has nothing but entries. */
async function restoreEntries(
  { file, dataDir, maxLogSize: given, signal, onBytes, access }: Run,
  logBytesMin: number,
): Promise<BackupContents> {
  const { readCborEntries } = await import('./cbor-entries.ts');
  const backup = await verifyDigest(file, onBytes);
  return fillStore({ dataDir, maxLogSize: given ?? logSizeFor(logBytesMin) }, signal, async (engine) => {
    let done = 0;
    for await (const entries of readCborEntries(backup.body())) {
      const commands = entries.map(({ key, value, version, timestamp, expiresAt }) => ({
        type: 'set' as const,
        key,
        value,
        version,
        timestamp,
        expiresAt,
      }));
      await engine.submitBatch(commands, { durability: 'os', atomic: 'perItem' });
      done += entries.length;
      await onBytes(done, backup.entries);
    }
    await beginHistoryOfFile(engine, 0, false);
    await countAccess(engine, access);
    await engine.flush();
    // The digest is valid, so the file was written with a wrong number of entries.
    if (done !== backup.entries) throw storeDamaged(1);
    return { entries: done };
  });
}

async function countAccess(engine: SingleNodeEngine, access: Run['access']): Promise<void> {
  const records = await AccessRecords.of(engine);
  access.users += records.count(AUTH_KEYS.users);
  access.apiKeys += records.count(AUTH_KEYS.apiKeys);
}

function logSizeFor(bytes: number): number | undefined {
  return Math.min(bytes, LOG_BYTES_MAX) || undefined;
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
