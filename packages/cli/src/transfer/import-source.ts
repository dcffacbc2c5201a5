/**
 * Opens what an import reads: a file in any of the forms that are known, standard input, a directory of LevelDB, or a
 * running Redis.
 */
import { statSync } from 'node:fs';

import { usage } from '../failure.ts';
import type { InputStream } from '../io.ts';
import { entriesOf, type EntryParser } from './entry-parser.ts';
import type { ImportNotes } from './import-notes.ts';
import { recogniseForm, type SourceForm } from './recognise-form.ts';
import type { RecordOptions } from './record-entries.ts';
import { openSourceFile } from './source-file.ts';
import type { TransferEntry } from './transfer-entry.ts';

/** Names a server in place of a file. */
function isRedisUrl(text: string): boolean {
  return /^rediss?:\/\//.test(text);
}

export interface SourceOptions extends RecordOptions {
  /** As recognised unless given. */
  readonly form: SourceForm | undefined;
  readonly charset: string | undefined;
  readonly signal: AbortSignal;
  readonly notes: ImportNotes;
}

export interface ImportSource {
  /** The entries in the order of the file, some at a time. */
  readonly entries: AsyncIterable<readonly TransferEntry[]>;
  /** For the progress. */
  readonly totalBytes: number | undefined;
  readonly doneBytes: () => number;
}

/** Opens `path`, or `stdin` without one. Throws `CLI_INPUT` or `CLI_USAGE`. */
export async function openImportSource(
  path: string | undefined,
  stdin: InputStream,
  options: SourceOptions,
): Promise<ImportSource> {
  if (path !== undefined && isRedisUrl(path)) {
    requireNoChoice(options, 'a running Redis');
    const { redisServerEntries } = await import('./redis-server.ts');
    return { entries: redisServerEntries(path, options.notes), totalBytes: undefined, doneBytes: () => 0 };
  }
  if (path !== undefined && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) {
    const { isLevelDirectory, levelEntries } = await import('./level-entries.ts');
    if (!isLevelDirectory(path))
      throw usage(`expected a file, or a directory of LevelDB, and ${path} is neither`);
    requireNoChoice(options, 'a directory');
    options.notes.readAs('a directory of LevelDB');
    return { entries: levelEntries(path), totalBytes: undefined, doneBytes: () => 0 };
  }
  const source = await openSourceFile(path, stdin, options.charset, options.signal);
  const parser = await parserOf(options.form ?? recogniseForm(source.head, options), options);
  return { ...source, entries: entriesOf(source.chunks, parser) };
}

async function parserOf(found: SourceForm, options: SourceOptions): Promise<EntryParser> {
  const { form, notes } = options;
  if (found === 'cbor') return new (await import('./cbor-sequence.ts')).CborEntries(options, notes);
  if (found === 'csv') return new (await import('./csv-entries.ts')).CsvEntries(options, notes);
  if (found !== 'json') {
    requireNoChoice(options, `the form ${found}`);
    if (form === undefined) notes.recognise(found);
  }
  if (found === 'redis') return new (await import('./redis-entries.ts')).RedisEntries(notes);
  if (found === 'mdb') return new (await import('./dump-entries.ts')).MdbDumpEntries();
  if (found === 'ldb') return new (await import('./dump-entries.ts')).LdbScanEntries();
  const { JsonEntries } = await import('./json-entries.ts');
  return new JsonEntries({ ...options, form: form === undefined ? undefined : found }, notes);
}

/** Throws `CLI_USAGE` if the options choose members of a source that has none. */
function requireNoChoice({ key, value }: SourceOptions, source: string): void {
  if ((key ?? value) !== undefined)
    throw usage(`--key and --value are for JSON, CSV and CBOR, not for ${source}`);
}
