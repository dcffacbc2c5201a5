/** Entries as `htkvctl export` writes them: lines of JSON, or a sequence of CBOR maps (RFC 8742). */
import { Buffer } from 'node:buffer';

import { cborPieces, jsonEntryPieces, textOfBytes, withEnd } from '@htkv/transfer/internal';
import { errorCode } from '@htkv/engine';
import type { LostValues, TransferEntry } from '@htkv/transfer/internal';

import { encodingFor } from '../wire/byte-text.ts';
import { cbor } from './cbor-codec.ts';

export type TransferFormat = 'jsonl' | 'cbor';

export const MEDIA_TYPES: Readonly<Record<TransferFormat, string>> = {
  jsonl: 'application/jsonl',
  cbor: 'application/cbor-seq',
};

/** Written at a time, so that small entries do not take a packet each. */
const PIECE_BYTES = 64 * 1024;
/** The memory of a request is accounted for one page at a time. */
const HELD_BYTES_MAX = 1024 * 1024;
const UNCERTAIN = {
  error:
    'the store is damaged and has lost some writes, so any exported entry may be outdated, and some may ' +
    'be missing; see docs/operate/damage.md',
  code: 'STORAGE_CORRUPT',
};
const LINE_FEED = Buffer.from('\n');

/** The bytes of `entries`, in pieces. If reading them has filled `lost`, or the store `isUncertain`, a last record says so. */
export async function* writtenEntries(
  entries: AsyncIterable<TransferEntry>,
  format: TransferFormat,
  lost: LostValues,
  isUncertain: boolean,
): AsyncGenerator<Uint8Array, void, undefined> {
  let pieces: Uint8Array[] = [];
  let bytes = 0;
  for await (const entry of withEnd(entries, { heldBytesMax: HELD_BYTES_MAX })) {
    for (const piece of format === 'jsonl' ? linePieces(entry) : cborPieces(cbor, entry)) {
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
  if (lost.count > 0 || isUncertain) yield lossRecord(lost, isUncertain, format);
}

function lossRecord(
  { message, keys, cause }: LostValues,
  isUncertain: boolean,
  format: TransferFormat,
): Uint8Array {
  const failure = isUncertain ? UNCERTAIN : { error: message, code: errorCode(cause) };
  if (format === 'cbor') return cbor.encode({ ...failure, keys });
  const encoding = encodingFor('utf8', ...keys);
  const texts = keys.map((key) => textOfBytes(key, encoding));
  return Buffer.from(`${JSON.stringify({ ...failure, keys: texts, encoding })}\n`);
}

function* linePieces(entry: TransferEntry): Generator<Uint8Array, void, undefined> {
  for (const text of jsonEntryPieces(entry, encodingFor(undefined, entry.key, entry.value)))
    yield Buffer.from(text);
  yield LINE_FEED;
}
