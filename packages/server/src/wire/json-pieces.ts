/** Long JSON in pieces. A byte can take six characters, so the whole text of a value would take far more memory than was counted. */
import { Buffer } from 'node:buffer';
import { Readable } from 'node:stream';

import { textOfBytes, type ByteEncoding } from './byte-text.ts';

/**
 * The bytes of a value that are encoded at a time. A multiple of 3, so that base64 has no padding in between.
 */
const SLICE_BYTES = 3 * 8192;
/** The characters written at a time, so that small entries do not take a packet each. */
const PIECE_CHARACTERS = 32 * 1024;

/** JSON allows these in strings, but some readers of lines end a line at them. */
const LINE_ENDS = /[\u0085\u2028\u2029]/g;

/** JSON on one line, also for readers that end lines at U+2028 and the like. */
export function jsonLine(value: unknown): string {
  return JSON.stringify(value).replace(
    LINE_ENDS,
    (end) => `\\u${end.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** The object `{ key, value, ...others }`, where `value` is bytes in `encoding`. `others` is not empty. */
export function* objectPieces(
  key: string,
  value: Uint8Array,
  encoding: ByteEncoding,
  others: object,
): Generator<string, void, undefined> {
  if (value.length <= SLICE_BYTES) {
    yield jsonLine({ key, value: textOfBytes(value, encoding), ...others });
    return;
  }
  yield `{"key":${jsonLine(key)},"value":"`;
  for (let start = 0; start < value.length;) {
    let end = start + SLICE_BYTES;
    // Do not split a UTF-8 character.
    if (encoding === 'utf8') while (((value[end] ?? 0) & 0xc0) === 0x80) end += 1;
    const text = textOfBytes(value.subarray(start, end), encoding);
    yield encoding === 'utf8' ? jsonLine(text).slice(1, -1) : text;
    start = end;
  }
  yield `",${jsonLine(others).slice(1)}`;
}

/** The object `{ [name]: [...items], ...others }`. */
export function* listPieces<Item>(
  name: string,
  items: readonly Item[],
  piecesOf: (item: Item, index: number) => Iterable<string>,
  others: object = {},
): Generator<string, void, undefined> {
  yield `{"${name}":[`;
  for (const [index, item] of items.entries()) {
    if (index > 0) yield ',';
    yield* piecesOf(item, index);
  }
  const rest = jsonLine(others);
  yield rest === '{}' ? ']}' : `],${rest.slice(1)}`;
}

/** The same text in pieces of a good size for a socket. */
export function* joined(pieces: Iterable<string>): Generator<Uint8Array, void, undefined> {
  let text = '';
  for (const piece of pieces) {
    text += piece;
    if (text.length < PIECE_CHARACTERS) continue;
    yield Buffer.from(text);
    text = '';
  }
  if (text !== '') yield Buffer.from(text);
}

/** The body of a response: its bytes if it is one piece, else a stream that encodes as the client reads. */
export function bodyOf(pieces: Iterable<string>): Uint8Array | Readable {
  const all = joined(pieces);
  const first = all.next().value ?? Buffer.alloc(0);
  const second = all.next().value;
  if (second === undefined) return first;
  const stream = Readable.from(all, { objectMode: false });
  stream.push(first);
  stream.push(second);
  return stream;
}
