/** Writes an entry as a CBOR map, for the exports of the command line and of the server. */
import type { CborCodec } from './cbor-entries.ts';
import { attributesOf, type TransferEntry } from '../base/transfer-entry.ts';

/** The options of `cbor-x` for plain maps and byte strings, which any CBOR tool reads. */
export const CBOR_FORM = {
  useRecords: false,
  mapsAsObjects: true,
  variableMapSize: true,
  tagUint8Array: false,
} as const;

/** From this length on, a byte string has a length of 32 bits. */
const LONG_BYTES = 65_536;
/** The first byte of a map, plus its size; that of a long byte string. */
const [CBOR_MAP, CBOR_BYTES_32] = [0xa0, 0x5a];

/** The bytes of an entry, in pieces. A long value is a piece by itself, and is not copied. */
export function cborPieces(
  codec: CborCodec,
  entry: Omit<TransferEntry, 'outside'> & { readonly contentType?: string | undefined },
): Uint8Array[] {
  const { key, value } = entry;
  const rest = Object.entries(attributesOf(entry)).filter(([, each]) => each !== undefined);
  if (value.length < LONG_BYTES) return [codec.encode({ key, value, ...Object.fromEntries(rest) })];
  // The encoder would copy the value, and keep a buffer of its size.
  const header = Uint8Array.of(CBOR_BYTES_32, 0, 0, 0, 0);
  new DataView(header.buffer).setUint32(1, value.length);
  const encoded = (items: readonly unknown[]): Uint8Array[] => items.map((item) => codec.encode(item));
  return [
    Uint8Array.of(CBOR_MAP + 2 + rest.length),
    ...encoded(['key', key, 'value']),
    header,
    value,
    ...encoded(rest.flat()),
  ];
}
