/** Entries in JSON, in the form that `htkvctl --json` prints. */
import type { Entry } from '@htkv/engine';
import { jsonEntryPieces, jsonLine, textOfBytes } from '@htkv/transfer/internal';
import { Type } from 'typebox';

import { encodingFor, EncodingSchema, type ByteEncoding } from './byte-text.ts';

export interface JsonEntry {
  readonly key: string;
  /** Absent, like the times, if only keys were requested. */
  readonly value?: string;
  readonly encoding: ByteEncoding;
  readonly version: number;
  /** The time of the write, in milliseconds since the epoch. */
  readonly timestamp?: number;
  readonly expiresAt?: number;
}

const Count = Type.Integer({ minimum: 0 });

export const JsonEntrySchema: Type.TUnsafe<JsonEntry> = Type.Unsafe<JsonEntry>(
  Type.Object(
    {
      key: Type.String(),
      value: Type.Optional(Type.String({ description: 'Absent if only keys were asked for.' })),
      encoding: EncodingSchema,
      version: Count,
      timestamp: Type.Optional(
        Type.Integer({ description: 'Time of the write, as Unix time in milliseconds.' }),
      ),
      expiresAt: Type.Optional(Count),
    },
    { title: 'Entry' },
  ),
);

/** `contentType` is written if the entry has one. */
export function entryPieces(
  key: Uint8Array,
  {
    value,
    version,
    timestamp,
    expiresAt,
    contentType,
  }: Entry & { readonly contentType?: string | undefined },
  asked?: ByteEncoding,
): Iterable<string> {
  return jsonEntryPieces(
    { key, value, version, timestamp, expiresAt, contentType },
    encodingFor(asked, key, value),
  );
}

export function keyPieces(key: Uint8Array, version: number, asked?: ByteEncoding): Iterable<string> {
  const encoding = encodingFor(asked, key);
  return [jsonLine({ key: textOfBytes(key, encoding), encoding, version })];
}
