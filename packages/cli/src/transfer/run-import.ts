/** Runs an import from its source to the store, or only counts what it would do. */
import type { ImportNotes, SourceForm, TransferEntry } from '@htkv/transfer/internal';
import { errorCode, type KvStore } from '@htkv/engine';

import type { CommandContext } from '../context/command-context.ts';
import { progressOf } from '../context/progress.ts';
import { say } from '../context/say.ts';
import { changeStoreAt, isServer, readStoreAt, type KeysLocation } from '../context/store-location.ts';
import { isForeignAuthRecord } from '../store/auth-keys.ts';
import { hasDataOfOpen } from '../store/raw-writes.ts';
import { storeIdOf } from '../store/store-id.ts';
import { counted } from '../terminal/counted.ts';
import { keyTaken, usage } from '../terminal/failure.ts';
import { EntryDigest } from './entry-digest.ts';
import { hasExpired, importEntries, type Existing } from './import-entries.ts';
import { canReadTwice, openImportSource } from './import-source.ts';
import { ImportedFolders } from './imported-folders.ts';
import { readResumeFile, removeResumeFile, writeResumeFile, type ImportState } from './resume-file.ts';
import { raiseCounterAt } from './version-counter.ts';

export interface ImportRequest {
  readonly location: KeysLocation;
  /** Default: standard input. */
  readonly path: string | undefined;
  readonly form: SourceForm | undefined;
  readonly charset: string | undefined;
  readonly key: string | undefined;
  readonly value: string | undefined;
  readonly keepsJson: boolean;
  readonly requiresManifest: boolean;
  readonly keepsVersions: boolean;
  readonly existing: Existing;
  readonly isRaw: boolean;
  /** For a pass that only checks the file. */
  readonly newNotes: () => ImportNotes;
  readonly skip: number;
  /** The file that notes how far the import has come; not for a server. */
  readonly resume: string | undefined;
}

export interface ImportResult {
  /** Entries that were imported, or would be. */
  readonly entries: number;
  /** Those among `entries` that had expired, so that the store does not have them. */
  readonly expired: number;
  readonly skipped: number;
  /** Entries of which the store had a newer version. */
  readonly stale: number;
  /** Entries whose keys were in the store, and that were left as they were there; of a dry run, those among `entries`. */
  readonly existing: number;
  /** Whether to point out that the entries are raw keys. */
  readonly needsNote: boolean;
}

type Run = (
  context: CommandContext,
  request: ImportRequest,
  notes: ImportNotes,
  signal: AbortSignal,
) => Promise<ImportResult>;

export const runImport: Run = async (context, request, notes, signal) => {
  const { location, path, resume, existing, keepsVersions } = request;
  const state: ImportState = resume === undefined ? { entries: request.skip } : readResumeFile(resume);
  const source = await openImportSource(path, context.io.stdin, { ...request, notes, signal });
  const entries = await begun(noted(source.entries, request, notes), signal);
  const progress = progressOf(context);
  const digest = resume === undefined ? undefined : new EntryDigest();
  const skip = state.entries;
  let done = skip;
  let isDone = false;
  const folders = new ImportedFolders(request.isRaw, skip, notes);
  try {
    const count = await changeStoreAt(location, state.storeId === undefined, async (store) => {
      const storeId = resume === undefined || isServer(location) ? '' : await storeIdOf(location, store);
      if (state.storeId !== undefined && state.storeId !== storeId) {
        throw usage(
          `${resume} belongs to an import into a different store; pass a new file name to --resume`,
        );
      }
      if (canReadTwice(path) && skip === 0) await checkFile(context, request, store, signal);
      const imported = await importEntries(store, folders.track(store, entries), {
        skip,
        digest,
        keepsVersions,
        existing,
        signal,
        onSkipped: (skipped) => {
          const isSame = skipped === skip && (state.digest === undefined || state.digest === digest?.value);
          if (resume !== undefined && !isSame)
            throw usage(
              `${resume} belongs to an import of a different file; pass a new file name to --resume`,
            );
          requireSkipped(skip, skipped);
        },
        onDurable: async (durable) => {
          done = durable;
          if (resume !== undefined && digest !== undefined) {
            writeResumeFile(resume, { entries: durable, digest: digest.value, storeId });
          }
          await progress.at(source.doneBytes(), source.totalBytes, counted(durable, 'entries on disk'));
        },
      });
      if (signal.aborted) return imported;
      if (keepsVersions && imported.counter > 0) await raiseCounterAt(location, store, imported.counter);
      isDone = true;
      if (resume !== undefined) removeResumeFile(resume);
      await folders.requireWhole(store);
      return imported;
    });
    const skipped = Math.min(skip, count.done);
    const { stale, kept, leftOut, expired } = count;
    return {
      entries: count.done - skipped - kept - leftOut,
      expired,
      skipped,
      stale,
      existing: kept,
      needsNote: folders.needsNote,
    };
  } finally {
    await progress.end();
    if (!isDone && done > request.skip) {
      if (folders.begun.length > 0)
        await say(context, `until the import is complete, do not use ${folders.begun.join(', ')}`);
      await say(
        context,
        `${counted(done, 'entries')} of the file ${done === 1 ? 'is' : 'are'} on disk: continue with --skip ${done}`,
      );
    }
  }
};

function requireSkipped(skip: number, read: number): void {
  if (read < skip)
    throw usage(
      `--skip is ${skip}, but the input has only ${counted(read, 'entries')}; check the file and the number`,
    );
}

/** Reads everything, and creates and changes nothing. */
export const dryRun: Run = async (context, request, notes, signal) => {
  try {
    return await readStoreAt(request.location, (store) =>
      countEntries(context, request, notes, signal, store),
    );
  } catch (error) {
    if (errorCode(error) !== 'STORAGE_NOT_FOUND') throw error;
    return await countEntries(context, request, notes, signal);
  }
};

/** Where the store's contents can refuse an entry, reads the whole file first, so that a refusal changes nothing. */
async function checkFile(
  context: CommandContext,
  request: ImportRequest,
  store: KvStore,
  signal: AbortSignal,
): Promise<void> {
  const mustBeNew = request.existing === 'fail';
  if (!mustBeNew && (request.isRaw || !(await hasDataOfOpen(store)))) return;
  const { existing } = await countEntries(context, request, request.newNotes(), signal, store);
  if (mustBeNew && existing > 0) throw keyTaken();
}

async function countEntries(
  context: CommandContext,
  request: ImportRequest,
  notes: ImportNotes,
  signal: AbortSignal,
  store?: KvStore,
): Promise<ImportResult> {
  const folders = new ImportedFolders(request.isRaw, request.skip, notes);
  const source = await openImportSource(request.path, context.io.stdin, { ...request, notes, signal });
  const progress = progressOf(context);
  try {
    let read = 0;
    let entries = 0;
    let expired = 0;
    let existing = 0;
    for await (const some of folders.track(store, noted(source.entries, request, notes))) {
      if (signal.aborted) break;
      const taken = some
        .slice(Math.max(0, request.skip - read))
        .filter(({ isLeftOut }) => isLeftOut !== true);
      const keys = taken.map(({ key }) => key);
      const now = Date.now();
      expired += taken.filter((entry) => hasExpired(entry, now)).length;
      entries += keys.length;
      read += some.length;
      for (const isThere of (await store?.hasMany(keys)) ?? []) if (isThere) existing += 1;
      await progress.at(source.doneBytes(), source.totalBytes, counted(read, 'entries read'));
    }
    if (!signal.aborted) {
      requireSkipped(request.skip, read);
      folders.requireAllOrdinals();
    }
    const skipped = Math.min(request.skip, read);
    return { entries, expired, skipped, stale: 0, existing, needsNote: folders.needsNote };
  } finally {
    await progress.end();
  }
}

/** Notes what an import puts where something else is expected, and the versions that it cannot keep. */
async function* noted(
  source: AsyncIterable<readonly TransferEntry[]>,
  { keepsVersions }: ImportRequest,
  notes: ImportNotes,
): AsyncGenerator<readonly TransferEntry[], void, undefined> {
  for await (const entries of source) {
    if (keepsVersions) notes.addUnversioned(entries);
    for (const { key, value, isLeftOut } of entries) {
      if (isLeftOut === true) continue;
      if (isForeignAuthRecord(key, value)) {
        notes.add(
          'entries with a key that is reserved for users and API keys; htkvctl list ' +
            'hides such keys, and a server rejects them',
        );
      }
    }
    yield entries;
  }
}

/** Reads the first entries, so that a file that has none to give creates no store. */
async function begun(
  source: AsyncGenerator<readonly TransferEntry[], void, undefined>,
  signal: AbortSignal,
): Promise<AsyncIterable<readonly TransferEntry[]>> {
  let first = await source.next();
  while (first.done !== true && first.value.length === 0 && !signal.aborted) first = await source.next();
  return (async function* all() {
    if (first.done !== true) yield first.value;
    yield* source;
  })();
}
