/** Entries as `htkvctl export` writes them: lines of JSON, or a sequence of CBOR maps (RFC 8742). */
import { Buffer } from 'node:buffer';

import { errorCode } from '@htkv/engine';
import type { LostValues } from '@htkv/tiering/internal';
import { Encoder } from 'cbor-x';

import type { TypedEntry } from '../data/user-data.ts';
import { encodingFor, textOfBytes } from '../wire/byte-text.ts';
import { entryPieces } from '../wire/json-entry.ts';

export type TransferFormat = 'jsonl' | 'cbor';

export const MEDIA_TYPES: Readonly<Record<TransferFormat, string>> = {
  jsonl: 'application/jsonl',
  cbor: 'application/cbor-seq',
};

/** Plain maps and byte strings, which any CBOR tool reads. */
const encoder = new Encoder({ useRecords: false, variableMapSize: true, tagUint8Array: false });

/** Written at a time, so that small entries do not take a packet each. */
const PIECE_BYTES = 64 * 1024;
const LINE_FEED = Buffer.from('\n');
/** The first byte of a map, plus its size; that of a byte string whose length has 32 bits. */
const [CBOR_MAP, CBOR_BYTES_32] = [0xa0, 0x5a];

/** The bytes of `entries`, in pieces. If reading them has filled `lost`, a last record names those keys. */
export async function* writtenEntries(
  entries: AsyncIterable<readonly [key: Uint8Array, entry: TypedEntry]>,
  format: TransferFormat,
  lost: LostValues,
): AsyncGenerator<Uint8Array, void, undefined> {
  let pieces: Uint8Array[] = [];
  let bytes = 0;
  for await (const [key, entry] of entries) {
    for (const piece of format === 'jsonl' ? linePieces(key, entry) : cborPieces(key, entry)) {
      // A long value is not copied.
      const isLong = piece.length >= PIECE_BYTES;
      if (!isLong) {
        pieces.push(piece);
        bytes += piece.length;
        if (bytes < PIECE_BYTES) continue;
      }
      if (bytes > 0) yield Buffer.concat(pieces, bytes);
      pieces = [];
      bytes = 0;
      if (isLong) yield piece;
    }
  }
  if (bytes > 0) yield Buffer.concat(pieces, bytes);
  if (lost.count > 0) yield lossRecord(lost, format);
}

function lossRecord({ message, keys, cause }: LostValues, format: TransferFormat): Uint8Array {
  const failure = { error: message, code: errorCode(cause) };
  if (format === 'cbor') return encoder.encode({ ...failure, keys: keys.map((key) => Buffer.from(key)) });
  const encoding = encodingFor('utf8', ...keys);
  const texts = keys.map((key) => textOfBytes(key, encoding));
  return Buffer.from(`${JSON.stringify({ ...failure, keys: texts, encoding })}\n`);
}

function* linePieces(key: Uint8Array, entry: TypedEntry): Generator<Uint8Array, void, undefined> {
  for (const text of entryPieces(key, entry)) yield Buffer.from(text);
  yield LINE_FEED;
}

function cborPieces(
  key: Uint8Array,
  { value, version, timestamp, expiresAt, contentType }: TypedEntry,
): Uint8Array[] {
  const rest = Object.entries({ version, timestamp, expiresAt, contentType }).filter(
    ([, each]) => each !== undefined,
  );
  if (value.length < PIECE_BYTES) {
    return [
      encoder.encode({ key: Buffer.from(key), value: Buffer.from(value), ...Object.fromEntries(rest) }),
    ];
  }
  // The encoder would copy the value, and keep a buffer of its size.
  const header = Buffer.of(CBOR_BYTES_32, 0, 0, 0, 0);
  header.writeUInt32BE(value.length, 1);
  const encoded = (items: readonly unknown[]): Uint8Array[] => items.map((item) => encoder.encode(item));
  return [
    Buffer.of(CBOR_MAP + 2 + rest.length),
    ...encoded(['key', Buffer.from(key), 'value']),
    header,
    value,
    ...encoded(rest.flat()),
  ];
}
