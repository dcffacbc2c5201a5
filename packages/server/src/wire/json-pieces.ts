/** Long JSON in pieces. A byte can take six characters, so the whole text of a value would take far more memory than was counted. */
import { Buffer } from 'node:buffer';
import { Readable } from 'node:stream';

import { jsonLine } from '@htkv/transfer/internal';

/** The characters written at a time, so that small entries do not take a packet each. */
const PIECE_CHARACTERS = 32 * 1024;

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
