/** Fills a new directory from a backup of any kind. */
import { createReadStream, statSync } from 'node:fs';
import { join } from 'node:path';

import { entriesOf } from '@htkv/transfer/internal';
import { CodedError, errorCode, type SingleNodeEngine } from '@htkv/engine';
import { installBackup, type BackupContents } from '@htkv/engine/internal';

import type { CommandContext } from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { fillStore } from '../store/build-store.ts';
import { logSizeOf, type LogSizeOption } from '../store/log-size.ts';
import { mendAfterLoss } from '../store/mend-after-loss.ts';
import { counted } from '../terminal/counted.ts';
import { damageFound } from '../terminal/failure.ts';
import { importEntries } from '../transfer/import-entries.ts';
import { beginsSnapshot, isFolderBackup, statedLogSize, verifyBackup } from './backup-file.ts';
import { readFolderBackup } from './folder-backup.ts';
import { metered, withMeter, type OnBytes } from './meter.ts';

export interface Restore {
  readonly context: CommandContext;
  readonly file: string;
  readonly dataDir: string;
  readonly options: LogSizeOption;
  readonly signal: AbortSignal;
}

interface Run extends Restore {
  readonly onBytes: OnBytes;
  /** For the user, once the progress is off the screen. */
  readonly notes: string[];
}

const SAVED_NAMESPACES =
  'the file is one of saveAll or saveNamespace: this store has its raw records, and no namespaces; loadAll of a StorageManager restores those';

const NO_HIGHEST_VERSION =
  'this backup is of an older release, and lacks the versions of deleted keys: those may be given again, also as fencing tokens';

export async function restoreFile(restore: Restore): Promise<BackupContents> {
  const { context, file, signal } = restore;
  const notes: string[] = [];
  const restored = await withMeter(context, signal, (onBytes) => {
    const run = { ...restore, onBytes, notes };
    if (isFolderBackup(file)) return restoreFolder(run);
    const { size } = statSync(file);
    // Records take more space in a log than in a backup.
    return beginsSnapshot(file)
      ? restoreStore(run, metered(createReadStream(file), onBytes, size), 2 * size)
      : restoreEntries(run, 2 * size);
  });
  for (const note of notes) await say(context, note);
  return restored;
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
  run.notes.push(`a folder of ${counted(restored.stores ?? 0, 'stores')}`);
  return restored;
}

async function restoreStore(
  { file, dataDir, options, signal, notes }: Run,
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
    const maxLogSize = logSizeOf(options, Math.max(logBytesMin, (await statedLogSize(start)) ?? 0));
    return await fillStore({ dataDir, maxLogSize }, signal, async (engine) => {
      const contents = await installBackup(engine, whole());
      if (contents.skipped !== undefined) notes.push(...(await mendAfterLoss(engine, contents.skipped)));
      if (holdsSavedNamespaces(engine)) notes.push(SAVED_NAMESPACES);
      return contents;
    });
  } catch (cause) {
    if (errorCode(cause) !== 'STATE_MALFORMED_SNAPSHOT') throw cause;
    const message = `${file} is not whole, or was changed: ${(cause as Error).message} (STATE_MALFORMED_SNAPSHOT)`;
    throw new CodedError('CLI_BACKUP_DAMAGED', message, { details: { path: file }, cause });
  } finally {
    await snapshot.return();
  }
}

/** The format `htkv-backup 1`, which has nothing but entries. */
async function restoreEntries(
  { file, dataDir, options, signal, onBytes, notes }: Run,
  logBytesMin: number,
): Promise<BackupContents> {
  const { writtenCborParser } = await import('../transfer/cbor-sequence.ts');
  const backup = await verifyBackup(file, onBytes);
  notes.push(NO_HIGHEST_VERSION);
  return fillStore({ dataDir, maxLogSize: logSizeOf(options, logBytesMin) }, signal, async (engine) => {
    const { done } = await importEntries(engine, entriesOf(backup.body(), writtenCborParser()), {
      skip: 0,
      keepsVersions: true,
      signal,
      onDurable: async (entries) => (signal.aborted ? undefined : onBytes(entries, backup.entries)),
    });
    // The digest is valid, so the file was written with a wrong number of entries.
    if (done !== backup.entries && !signal.aborted) throw damageFound(1);
    return { entries: done };
  });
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
