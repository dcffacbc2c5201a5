/** Compresses the values of another encoding. The first byte says how; the rest is those bytes, or their raw DEFLATE stream. */
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { CodedError } from '@htkv/state';
import { joinBytes } from '@htkv/state/internal';
import { encodings, VALUE_BYTES_MAX, valueBytes, type Encoding } from '@htkv/store';
import {
  encodingOf,
  EntryCodec,
  type EncodingOption,
  type InputOf,
  type OutputOf,
} from '@htkv/store/internal';

import { isOutOfMemory } from './general-cbor.ts';

/** Neither begins UTF-8 or CBOR, so a value that was written without compression is not misread. */
export const STORED = 0xfc;
const DEFLATED = 0xfd;
/** Shorter values seldom shrink, and each attempt takes microseconds. */
const BYTES_MIN = 128;

/**
 * Adds compression to an encoding, given as an object or by name. An incompressible value grows by one byte.
 */
export function compressed<const Inner extends EncodingOption>(
  encoding: Inner,
): Encoding<InputOf<Inner>, OutputOf<Inner>> {
  const inner = wrapped(encoding);
  return {
    encode(value) {
      const bytes = inner.encode(value);
      const deflated = bytes.length < BYTES_MIN ? bytes : deflateRawSync(bytes);
      const isShorter = deflated.length < bytes.length;
      return joinBytes(Uint8Array.of(isShorter ? DEFLATED : STORED), isShorter ? deflated : bytes);
    },
    decode: (bytes) => inner.decode(expanded(bytes)) as OutputOf<Inner>,
  };
}

/** An encoding that another one builds on, with the checks that an encoded store makes of its own. Throws a `TypeError`. */
export function wrapped(encoding: unknown): {
  encode(value: unknown): Uint8Array;
  decode(bytes: Uint8Array): unknown;
} {
  const codec = new EntryCodec(encodings.bytes, encodingOf(encoding ?? null, 'the inner encoding'));
  return {
    encode: (value) => valueBytes(codec.valueToWrite(value)),
    decode: (bytes) => codec.decodeValue(bytes),
  };
}

function expanded(bytes: Uint8Array): Uint8Array {
  if (bytes[0] === STORED) return bytes.subarray(1);
  let cause: unknown;
  try {
    // A copy: the result may be part of a pool.
    if (bytes[0] === DEFLATED)
      return new Uint8Array(inflateRawSync(bytes.subarray(1), { maxOutputLength: VALUE_BYTES_MAX }));
  } catch (error) {
    if (isOutOfMemory(error)) throw error;
    cause = error;
  }
  throw new CodedError(
    'ENGINE_NOT_DECODABLE',
    'the stored value cannot be decompressed; read it with the encoding that it was written in',
    { cause },
  );
}
