/** Runs `readEntryFile` on a file in memory. */
import { Buffer } from 'node:buffer';
import { Readable } from 'node:stream';

import { text } from '@htkv/development/text';
import {
  CBOR_FORM,
  ImportNotes,
  MalformedFile,
  readEntryFile,
  type EntryFileOptions,
  type OptionNames,
  type TransferEntry,
} from '@htkv/transfer/internal';
import { Encoder } from 'cbor-x';
import { expect } from 'vitest';

/** A whole file, or its chunks. */
type Content = string | Uint8Array | Uint8Array[];

export type Options = Partial<EntryFileOptions>;

export interface Parsed {
  /** In the order of the file, without those that are marked as left out. */
  readonly entries: readonly TransferEntry[];
  /** A line for each entry: its key, a tab and its value. */
  readonly listing: string;
  /** A line each for the detected format, the notes with their counts, and the error. */
  readonly report: string;
}

const OPTION_NAMES: OptionNames = {
  form: '--from',
  formOf: (form) => `--from ${form}`,
  key: '--key',
  value: '--value',
  charset: '--charset',
  jsonValues: '--json-values',
};

/** Fails the test if the file is rejected. */
export async function parse(content: Content, options?: Options): Promise<Parsed> {
  const [parsed, error] = await read(content, options);
  expect(error).toBeUndefined();
  return parsed;
}

/** Fails the test unless the file is rejected as malformed. Returns what was read until then. */
export async function parseMalformed(content: Content, options?: Options): Promise<Parsed> {
  const [parsed, error] = await read(content, options);
  expect(error).toBeInstanceOf(MalformedFile);
  return { ...parsed, report: `${parsed.report}${(error as Error).message}\n` };
}

async function read(content: Content, options?: Options): Promise<[Parsed, error: unknown]> {
  const notes = new ImportNotes(OPTION_NAMES);
  const chunks = Readable.from(Array.isArray(content) ? content : [Buffer.from(content)]);
  const defaults = { form: undefined, decoder: undefined, notes, loadCbor: () => new Encoder(CBOR_FORM) };
  const entries: TransferEntry[] = [];
  let failure: unknown;
  try {
    for await (const batch of readEntryFile(chunks, { ...defaults, ...options }))
      entries.push(...batch.filter(({ isLeftOut }) => isLeftOut !== true));
  } catch (error) {
    failure = error;
  }
  const listing = entries.map(({ key, value }) => `${text(key)}\t${text(value)}\n`).join('');
  const counts = Array.from(notes.counts, ([what, count]) => `${count} ${what}\n`).join('');
  const report = notes.reading === undefined ? counts : `${notes.reading}\n${counts}`;
  return [{ entries, listing, report }, failure];
}
