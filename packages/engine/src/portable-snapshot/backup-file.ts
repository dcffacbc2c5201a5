/** A backup is a portable snapshot in a file that was synced, read back and verified before it got its name. */
import type { SnapshotStream } from '@htkv/replication';
import {
  CodedError,
  restoreSnapshot,
  type SnapshotChunks,
  type SnapshotSink,
  type SnapshotSummary,
} from '@htkv/state';
import { ArgumentTypeError, isExpired } from '@htkv/state/internal';
import { writeNewFile, type WrittenFile } from '@htkv/storage/internal';
import { checkKnownOptions } from '@htkv/store';
import { shown } from '@htkv/store/internal';

import { SkipList, type SkippedKeys } from './skipped-keys.ts';

export interface BackupOptions {
  /** Skip unreadable keys and list them in `skipped`. By default, an unreadable key fails the backup. */
  readonly skipDamaged?: boolean | undefined;
  /** Saves only the pointers to offloaded values, which the cold tier deletes in time. By default, they fail the backup. */
  readonly pointers?: boolean | undefined;
  /** Aborts the backup, which then rejects with the signal's reason and leaves no file. */
  readonly signal?: AbortSignal | undefined;
}

export interface BackupReport {
  /** The store's `size` at the time of the backup, minus skipped keys. */
  readonly entries: number;
  /** The size of the file. */
  readonly bytes: number;
  /**
   * The number of offloaded values, for which the file contains only tier pointers. Omitted if there are
   * none.
   */
  readonly valuesOutside?: number | undefined;
  /** Absent if nothing was skipped. */
  readonly skipped?: SkippedKeys | undefined;
}

export type BackupContents = Omit<BackupReport, 'bytes'>;

export interface ReadBackup {
  readonly summary: SnapshotSummary;
  readonly contents: BackupContents;
}

const MAGICS: readonly string[] = ['HTKVSNAP', 'htkv-stores ', 'htkv-backup '];

/** Saves the snapshot that `take` returns. */
export async function runBackup(
  path: string,
  options: BackupOptions,
  take: (options: Required<Pick<BackupOptions, 'skipDamaged'>>) => Promise<SnapshotStream>,
): Promise<BackupReport> {
  if (typeof path !== 'string' || path === '' || path.includes('\0')) {
    throw new ArgumentTypeError(`path must be a valid file path, received ${shown(path)}`);
  }
  checkKnownOptions(options, ['skipDamaged', 'pointers', 'signal'], 'options');
  const { skipDamaged, pointers = false, signal } = options;
  if (typeof pointers !== 'boolean')
    throw new ArgumentTypeError(`pointers must be a boolean, received ${shown(pointers)}`);
  if (signal !== undefined && !(signal instanceof AbortSignal)) {
    throw new ArgumentTypeError(`signal must be an AbortSignal, received ${shown(signal)}`);
  }
  async function* abortable(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of chunks) {
      signal?.throwIfAborted();
      yield chunk;
    }
  }
  const snapshot = await take({ skipDamaged });
  try {
    return await writeBackupFile(path, abortable(snapshot), async ({ chunks }) => {
      const { contents } = await readBackup(abortable(chunks));
      if (pointers || contents.valuesOutside === undefined) return contents;
      throw new CodedError(
        'STORAGE_VALUE_OUTSIDE',
        'the backup would lack the offloaded values; call backup() on the TieredStore, or pass pointers: true to save only their locations',
      );
    });
  } finally {
    snapshot[Symbol.dispose]();
  }
}

/** Writes `chunks` to a new file, which `verify` reads back. Rejects as {@link writeNewFile} does. */
export function writeBackupFile<Contents extends BackupContents>(
  path: string,
  chunks: AsyncIterable<Uint8Array>,
  verify: (written: WrittenFile) => Promise<Contents>,
): Promise<BackupReport & Omit<Contents, 'entries'>> {
  return writeNewFile(path, {
    chunks,
    magics: MAGICS,
    verify: async (written) => {
      const { entries, ...rest } = await verify(written);
      return { entries, bytes: written.bytes, ...rest };
    },
  });
}

/** Verifies a backup, and passes its records to `sink`. Rejects as {@link restoreSnapshot} does. */
export async function readBackup(
  chunks: SnapshotChunks,
  sink?: Omit<SnapshotSink, 'finish'>,
): Promise<ReadBackup> {
  const list = new SkipList();
  let takenAt = 0;
  let entries = 0;
  const summary = await restoreSnapshot(chunks, {
    begin: (position) => {
      ({ takenAt } = position);
      return sink?.begin?.(position);
    },
    put: (key, record) => {
      if (!('deleted' in record) && !isExpired(record, takenAt)) entries += 1;
      return sink?.put(key, record);
    },
    putSystem: (key, record) => (list.take(key, record) ? undefined : sink?.putSystem?.(key, record)),
  });
  const { valuesOutside } = summary;
  const { skipped } = list;
  return {
    summary,
    contents: {
      entries,
      ...(valuesOutside !== undefined && { valuesOutside }),
      ...(skipped !== undefined && { skipped }),
    },
  };
}
