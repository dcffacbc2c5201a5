/** Reads the entries of a file in any known form, as they arrive. */
import { CborEntries, type CborCodec } from '../cbor/cbor-entries.ts';
import { CsvEntries } from '../csv/csv-entries.ts';
import { LdbScanEntries, MdbDumpEntries } from '../dumps/dump-entries.ts';
import { MalformedFile } from '../base/entry-fault.ts';
import { HeapLimits } from '../base/heap-limits.ts';
import { entriesOf, type EntryParser } from '../parser/entry-parser.ts';
import { fileBytesOf, type Decoder } from './file-bytes.ts';
import type { ImportNotes } from '../base/import-notes.ts';
import { JsonEntries } from '../json/json-entries.ts';
import { RecentKeys } from './recent-keys.ts';
import { recogniseForm, type SourceForm } from './recognise-form.ts';
import type { RecordOptions } from '../parser/record-entries.ts';
import { RedisEntries } from '../dumps/redis-entries.ts';
import type { TransferEntry } from '../base/transfer-entry.ts';

export interface EntryFileOptions extends RecordOptions {
  /** The file format. Default: detected from the content. */
  readonly form: SourceForm | undefined;
  /** The decoder for a file that is neither UTF-8 nor UTF-16; see {@link decoderOf}. */
  readonly decoder: Decoder | undefined;
  readonly notes: ImportNotes;
  /** Whether to refuse a single append-only file of Redis, which may be a part of a directory. */
  readonly requiresManifest?: boolean;
  /** Called only for a file of CBOR. */
  readonly loadCbor: () => CborCodec | Promise<CborCodec>;
  /** Gets the length of each chunk, unpacked, before it is parsed. May throw. */
  readonly onBytes?: (bytes: number) => void;
}

/** How a server begins each of its files. Their contents do not tell a part from the single file of Redis 6. */
const APPEND_ONLY = /^(?:#TS:\d+\s+)?\*2\s+\$6\s+SELECT\s/;

/** The entries in the order of the file, some at a time. Throws {@link MalformedFile}, and what `bytes` throws. */
export async function* readEntryFile(
  bytes: AsyncIterable<Uint8Array>,
  options: EntryFileOptions,
): AsyncGenerator<readonly TransferEntry[], void, undefined> {
  const { notes, limits = new HeapLimits() } = options;
  const { sample, chunks } = await fileBytesOf(bytes, options.decoder, notes.optionNames);
  const parser = await parserOf(options.form ?? recogniseForm(sample, options, notes.optionNames), options);
  if (parser instanceof RedisEntries && APPEND_ONLY.test(new TextDecoder().decode(sample.subarray(0, 64)))) {
    if (options.requiresManifest === true)
      throw new MalformedFile(
        'the input is a Redis append-only file without its manifest, so it may have only a part of the data; import its directory',
      );
    notes.readAs(
      'a complete Redis append-only file. Since Redis 7, one file has only a part of the data; give htkvctl import the path of its directory',
    );
  }
  const keys = new RecentKeys();
  const now = Date.now();
  let count = 0;
  for await (const entries of entriesOf(chunks, parser, options.onBytes)) {
    count += entries.length;
    for (const entry of entries) {
      const { key, expiresAt, isLeftOut, isDeletion } = entry;
      if (isLeftOut === true || isDeletion === true) continue;
      notes.ordinals.add(entry, limits);
      if (keys.repeats(key)) addDuplicate(options);
      if (expiresAt !== undefined && expiresAt <= now) notes.add('entries had already expired');
    }
    yield entries;
  }
  notes.requireWholeExports(count);
  // The JSON reader skips what is between values, and has checked that each bracket is closed.
  const content = parser instanceof JsonEntries ? /[[{]/ : /\S/;
  if (count === 0 && !content.test(new TextDecoder().decode(sample))) notes.addEmpty();
}

/** The decoder of an encoding such as `windows-1252`; `undefined` if there is none of that name. */
export function decoderOf(charset: string): Decoder | undefined {
  try {
    return new TextDecoder(charset, { fatal: true });
  } catch {
    return undefined;
  }
}

/** A later entry replaces an earlier one, as does a later line in the log of NeDB. Other records with one key are different records. */
function addDuplicate({ notes, key = '_id' }: EntryFileOptions): void {
  const what = 'entries with a duplicate key; only one value per key is kept';
  if (key === '_id' || key === 'key') notes.add(what);
  else
    notes.addLoss(
      what,
      `two records have the same ${key}, and only one can be kept; name a unique field with ${notes.optionNames.key}`,
    );
}

async function parserOf(found: SourceForm, options: EntryFileOptions): Promise<EntryParser> {
  const { form, key, value, notes, limits = new HeapLimits() } = options;
  if (found === 'cbor') return new CborEntries(await options.loadCbor(), { ...options, limits }, notes);
  if (found === 'csv') return new CsvEntries(options, notes);
  if (found !== 'json') {
    if ((key ?? value) !== undefined) {
      const names = notes.optionNames;
      throw new MalformedFile(
        `${names.key} and ${names.value} only apply to JSON, CSV and CBOR, not to the ${found} format`,
      );
    }
    if (form === undefined) notes.recognise(found);
  }
  if (found === 'redis') return new RedisEntries(notes, limits);
  if (found === 'mdb') return new MdbDumpEntries(limits);
  if (found === 'ldb') return new LdbScanEntries(limits);
  return new JsonEntries({ ...options, form: form === undefined ? undefined : found }, notes);
}
