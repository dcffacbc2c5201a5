/** The JSON lines of an export, in the form that `list --json` prints, with version and times. */
import { Buffer } from 'node:buffer';

import {
  counterMembersOf,
  endMemberOf,
  entryFrom,
  jsonEntryPieces,
  located,
  ordinalMembersOf,
  type TransferEntry,
} from '@htkv/transfer/internal';
import { decodePlace } from '@htkv/tiering/internal';

import { encodingFor, jsonEntry } from '../print/json-entry.ts';
import { malformedInput } from '../terminal/failure.ts';
import { jsonLine, jsonText } from '../terminal/printable.ts';
import type { WrittenEntry } from './begun-file.ts';
import { OPTION_NAMES } from './option-names.ts';

const LINE_FEED = 0x0a;
/** What comes before each string of a line. */
const TEXT_STARTS = ['{"key":"', ',"value":"', ',"encoding":"'];
/** What comes after them, with 0 for each number. */
const ENDS = ['', ',"expiresAt":0'].flatMap((expiry) =>
  ['', ',"versionCounter":0'].flatMap((counter) =>
    ['', ',"ordinal":0', ',"ordinal":0,"total":0'].flatMap((position) =>
      ['', ',"endOfExport":false', ',"endOfExport":0'].map(
        (end) => `,"version":0,"timestamp":0${expiry}${counter}${position}${end}}`,
      ),
    ),
  ),
);

export function encodeJsonLine(entry: TransferEntry): string {
  const { key, value, version, timestamp, expiresAt, endOfExport, outside } = entry;
  if (outside === true) {
    const { objectId, offset, valueBytes } = decodePlace(value);
    const place = { object: objectId, offset, bytes: valueBytes };
    return jsonLine({
      ...jsonEntry(key, undefined, 'utf8'),
      place,
      version,
      timestamp,
      expiresAt,
      endOfExport,
    });
  }
  const encoding = encodingFor(key, value, 'utf8');
  let line = '';
  for (const piece of jsonEntryPieces({ ...entry, contentType: undefined }, encoding, jsonText))
    line += piece;
  return `${line}\n`;
}

/** The complete lines of an earlier export. Throws `CLI_INPUT` if anything else is in the file. */
export async function* readWrittenLines(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<WrittenEntry, void, undefined> {
  let end = 0;
  let line = 0;
  for await (const bytes of linesOf(chunks)) {
    line += 1;
    const location = `line ${line}`;
    const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('utf8');
    if (bytes.at(-1) !== LINE_FEED) {
      if (!beginsLine(text)) throw malformedInput(location, 'not an entry written by htkvctl export');
      return;
    }
    end += bytes.length;
    const members = parsed(text, location);
    const entry = located(
      () => location,
      () => entryFrom(members, OPTION_NAMES),
    );
    yield {
      entry: {
        ...entry,
        ...counterMembersOf(members, entry.key),
        ...ordinalMembersOf(members),
        ...endMemberOf(members),
      },
      end,
    };
  }
}

function parsed(text: string, location: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(text) as object) };
  } catch {
    throw malformedInput(location, 'not an entry written by htkvctl export');
  }
}

/** Whether `text`, which may be cut anywhere, begins as a line of an export does. */
function beginsLine(text: string): boolean {
  let offset = 0;
  for (const start of TEXT_STARTS) {
    const found = text.slice(offset, offset + start.length);
    if (found !== start) return start.startsWith(found);
    offset = textEnd(text, offset + start.length);
    if (offset === 0) return true;
  }
  const rest = text.slice(offset).replaceAll(/\d+/g, '0');
  return ENDS.some((end) => end.startsWith(rest));
}

/** The offset after the quote that ends the string containing `offset`; 0 if the string is truncated. */
function textEnd(text: string, offset: number): number {
  for (let quote = text.indexOf('"', offset); quote !== -1; quote = text.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (text[quote - 1 - backslashes] === '\\') backslashes += 1;
    if (backslashes % 2 === 0) return quote + 1;
  }
  return 0;
}

/** The lines with their line feeds, which the last one may lack. */
async function* linesOf(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  let pieces: Uint8Array[] = [];
  for await (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf(LINE_FEED); end !== -1; end = chunk.indexOf(LINE_FEED, start)) {
      const piece = chunk.subarray(start, end + 1);
      yield pieces.length === 0 ? piece : Buffer.concat([...pieces, piece]);
      pieces = [];
      start = end + 1;
    }
    if (start < chunk.length) pieces.push(chunk.subarray(start));
  }
  if (pieces.length > 0) yield Buffer.concat(pieces);
}
