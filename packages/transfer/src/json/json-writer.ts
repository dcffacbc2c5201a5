/**
 * Writes an entry as one line of JSON: for the exports of the command line and of the server, and for the server's responses. A long
 * value comes in pieces: a byte can take six characters, so its whole text would take far more memory than the value.
 */
import { Buffer } from 'node:buffer';

import { attributesOf, type ByteEncoding, type TransferEntry } from '../base/transfer-entry.ts';

/** Makes JSON without a line end. A program that writes to terminals escapes more than {@link jsonLine} does. */
type ToJson = (value: object | string) => string;

/** The bytes of a value that are encoded at a time. A multiple of 3, so that base64 has no padding in between. */
const SLICE_BYTES = 3 * 8192;

/** JSON allows these in strings, but some readers of lines end a line at them. */
const LINE_ENDS = /[\u0085\u2028\u2029]/g;

/** JSON on one line, also for readers that end lines at U+2028 and the like. */
export function jsonLine(value: unknown): string {
  return JSON.stringify(value).replace(
    LINE_ENDS,
    (end) => `\\u${end.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** An entry with its key and value in `encoding`, without a line feed. */
export function jsonEntryPieces(
  entry: TransferEntry,
  encoding: ByteEncoding,
  toJson: ToJson = jsonLine,
): Iterable<string> {
  const others = { encoding, ...attributesOf(entry) };
  return objectPieces(textOfBytes(entry.key, encoding), entry.value, encoding, others, toJson);
}

/** The object `{ key, value, ...others }`, where `value` is bytes in `encoding`. `others` is not empty. */
export function* objectPieces(
  key: string,
  value: Uint8Array,
  encoding: ByteEncoding,
  others: object,
  toJson: ToJson = jsonLine,
): Generator<string, void, undefined> {
  if (value.length <= SLICE_BYTES) {
    yield toJson({ key, value: textOfBytes(value, encoding), ...others });
    return;
  }
  yield `{"key":${toJson(key)},"value":"`;
  for (let start = 0; start < value.length;) {
    let end = start + SLICE_BYTES;
    // Do not split a UTF-8 character.
    if (encoding === 'utf8') while (((value[end] ?? 0) & 0xc0) === 0x80) end += 1;
    const text = textOfBytes(value.subarray(start, end), encoding);
    yield encoding === 'utf8' ? toJson(text).slice(1, -1) : text;
    start = end;
  }
  yield `",${toJson(others).slice(1)}`;
}

export function textOfBytes(bytes: Uint8Array, encoding: ByteEncoding): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString(encoding);
}
