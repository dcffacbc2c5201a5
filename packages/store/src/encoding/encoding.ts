/** How a program's own keys and values become bytes, and back. */
import { CodedError } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';

import { kindOf, shown } from '../base/known-options.ts';
import { decodeText, type BytesLike } from '../input/key-bytes.ts';
import { jsonText } from './json-text.ts';
import { decodeTuple, encodeTuple, type KeyPart, type TuplePart } from './tuple.ts';

/**
 * Converts keys or values to and from bytes. `In` is the type written, and `Out` the type read. Keys sort by
 * their encoded bytes.
 */
export interface Encoding<In, Out = In> {
  encode(item: In): BytesLike;
  /** Takes ownership of `bytes`. */
  decode(bytes: Uint8Array): Out;
}

/** The built-in encodings, which can be selected by name. */
export interface Encodings {
  /** Raw bytes, unchanged. */
  readonly bytes: Encoding<BytesLike, Uint8Array>;
  /** UTF-8. */
  readonly text: Encoding<string>;
  /** Any value that JSON can represent. */
  readonly json: Encoding<unknown>;
  /**
   * Compound keys, sorted part by part. Booleans and `null` are decoded too, but only {@link tuple} includes
   * them in its types.
   */
  readonly tuple: Encoding<readonly KeyPart[], TuplePart[]>;
}

export const encodings: Encodings = Object.freeze({
  bytes: { encode: (item: BytesLike) => item, decode: (bytes: Uint8Array) => bytes },
  text: { encode: encodeText, decode: decodeText },
  json: json(),
  tuple: { encode: encodeTuple, decode: decodeTuple as (bytes: Uint8Array) => TuplePart[] },
});

/** The JSON encoding, typed as `Value`. The type is not checked at run time. */
export function json<Value = unknown>(): Encoding<Value> {
  return { encode: encodeJson, decode: decodeJson as (bytes: Uint8Array) => Value };
}

/**
 * The tuple encoding, typed as `Parts`, such as `[id: number, active: boolean]`. The type is not checked at
 * run time.
 */
export function tuple<Parts extends readonly KeyPart[] = KeyPart[]>(): Encoding<Readonly<Parts>, Parts> {
  return { encode: encodeTuple, decode: decodeTuple as (bytes: Uint8Array) => never };
}

/** Throws a `TypeError` for anything but an encoding or the name of one. */
export function encodingOf(given: unknown, name: string): Encoding<unknown> {
  if (given === undefined) return encodings.bytes;
  if (typeof given === 'string' && Object.hasOwn(encodings, given)) {
    return encodings[given as keyof Encodings];
  }
  if (typeof given === 'object' && given !== null && 'encode' in given && 'decode' in given) {
    return given as Encoding<unknown>;
  }
  const names = Object.keys(encodings).join(', ');
  throw new ArgumentTypeError(`${name} must be an encoding or one of ${names}, received ${shown(given)}`);
}

/**
 * The parser that `decode` applies to UTF-8 text; undefined if the encoding is not known to decode text
 * first.
 */
export function textParserOf<Out>(encoding: Encoding<never, Out>): ((text: string) => Out) | undefined {
  if (encoding.decode === decodeJson) return parseJson as (text: string) => Out;
  return encoding.decode === decodeText ? (text) => text as Out : undefined;
}

function encodeText(text: string): string {
  if (typeof text === 'string') return text;
  throw new ArgumentTypeError(`the 'utf8' encoding requires a string, received ${kindOf(text)}`);
}

function encodeJson(value: unknown): string {
  return jsonText(value, true);
}

function decodeJson(bytes: Uint8Array): unknown {
  return parseJson(decodeText(bytes));
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // The parser's own error is dropped, because it quotes the value.
    throw new CodedError(
      'ENGINE_NOT_DECODABLE',
      'the stored value is not valid JSON; read it with the encoding that it was written in',
    );
  }
}
