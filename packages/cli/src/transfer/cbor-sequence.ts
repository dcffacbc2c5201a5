/** Entries as a sequence of CBOR maps (RFC 8742): binary, and little longer than the entries themselves. */
import { Buffer } from 'node:buffer';

import { Encoder } from 'cbor-x';
import {
  CBOR_FORM,
  CborEntries,
  cborPieces,
  ImportNotes,
  type CborCodec,
  type TransferEntry,
} from '@htkv/transfer/internal';

import { malformedInput } from '../terminal/failure.ts';
import type { WrittenEntry } from './begun-file.ts';
import { OPTION_NAMES } from './option-names.ts';

/** How an entry begins: a map of four to nine members, the first of which is `key`. */
const ENTRY_STARTS = ['\u00a4ckey', '\u00a5ckey', '\u00a6ckey', '\u00a7ckey', '\u00a8ckey', '\u00a9ckey'];
const ENTRY_START_BYTES = 5;

export const cborCodec: CborCodec = new Encoder(CBOR_FORM);

/** Owned by the caller. */
export function encodeCborEntry(entry: TransferEntry): Uint8Array {
  return Buffer.concat(cborPieces(cborCodec, entry));
}

/** A parser for what {@link encodeCborEntry} has written. */
function writtenCborParser(): CborEntries {
  return new CborEntries(cborCodec, { keepsVersions: true }, new ImportNotes(OPTION_NAMES));
}

/** The complete entries of an earlier export. Throws `CLI_INPUT` if anything else is in the file. */
export async function* readWrittenCbor(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<WrittenEntry, void, undefined> {
  const parser = writtenCborParser();
  const written = (entries: readonly TransferEntry[]): WrittenEntry[] =>
    entries.map((entry) => ({ entry, end: parser.completeBytes }));
  const entries: TransferEntry[] = [];
  for await (const chunk of chunks) {
    parser.push(chunk, entries);
    yield* written(entries.splice(0));
  }
  const rest = parser.finish(entries);
  yield* written(entries);
  const start = Buffer.from(rest.subarray(0, ENTRY_START_BYTES)).toString('latin1');
  if (!ENTRY_STARTS.some((expected) => expected.startsWith(start))) {
    throw malformedInput(`byte ${parser.completeBytes}`, 'not an entry written by htkvctl export');
  }
}
