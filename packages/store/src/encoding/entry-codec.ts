/** The two encodings of an encoded store, with the checks that hold for every encoding, a program's own too. */
import { CodedError, errorCode, prefixEnd } from '@htkv/state';
import { ArgumentTypeError, copyBytes } from '@htkv/state/internal';

import { isPromise } from '../base/awaitable.ts';
import { keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { plainRange, RANGE_NAMES, type RangeOptions } from '../input/range.ts';
import { encodings, textParserOf, type Encoding } from './encoding.ts';
import { jsonText } from './json-text.ts';
import { encodeTuple, encodeTupleStart, type KeyPart } from './tuple.ts';

/** Range bounds, given as unencoded keys. */
export interface EncodedBounds<Key> {
  readonly gt?: Key | undefined;
  readonly gte?: Key | undefined;
  readonly lt?: Key | undefined;
  readonly lte?: Key | undefined;
  /** Selects keys whose encoded bytes start with this prefix. For tuples, it matches whole leading parts. */
  readonly prefix?: Key | undefined;
  /** An upper bound that includes every key with this prefix. Unlike `lte`, `[day]` includes `[day, id]`. */
  readonly through?: Key | undefined;
  /**
   * Like `prefix`, but the last tuple part can be a partial string or byte array: `['ad']` matches
   * `['ada', 1]`.
   */
  readonly startsWith?: Key | undefined;
}

/** Range options whose bounds are unencoded keys. */
export interface EncodedRange<Key>
  extends EncodedBounds<Key>, Pick<RangeOptions, 'reverse' | 'limit' | 'signal'> {}

const ENCODED_RANGE_NAMES = [...RANGE_NAMES, 'through', 'startsWith'];

export class EntryCodec<Key, KeyRead, Value, ValueRead> {
  readonly #key: Encoding<Key, KeyRead>;
  readonly #value: Encoding<Value, ValueRead>;
  readonly #hasJsonKeys: boolean;
  readonly #mayReuseKeys: boolean;
  /** Parses a key or value from a string, for UTF-8 encodings. Stores return strings faster than bytes. */
  readonly parseKey: ((text: string) => KeyRead) | undefined;
  readonly parseValue: ((text: string) => ValueRead) | undefined;

  constructor(key: Encoding<Key, KeyRead>, value: Encoding<Value, ValueRead>) {
    this.#key = key;
    this.#value = value;
    this.#hasJsonKeys = key.encode === encodings.json.encode;
    this.#mayReuseKeys = !Object.values(encodings).some(({ encode }) => encode === key.encode);
    this.parseKey = textParserOf(key);
    this.parseValue = textParserOf(value);
  }

  /** Encodes a key for a lookup. As in tuples, `0` and `-0` are the same key. */
  key(key: Key): BytesLike {
    return this.#hasJsonKeys ? jsonText(key, false) : this.#ownBytes(key);
  }

  /** The bytes that all keys with this prefix begin with. */
  prefix(prefix: Key): BytesLike {
    if (!this.#hasJsonKeys) return this.#ownBytes(prefix);
    if (typeof prefix === 'object' && prefix !== null) {
      throw new ArgumentTypeError(
        "a prefix of 'json' keys must be a string; use the 'tuple' encoding for compound keys",
      );
    }
    const text = jsonText(prefix, false);
    // Drop the closing quote, which longer keys do not have at that position.
    return typeof prefix === 'string' ? text.slice(0, -1) : text;
  }

  /** Encodes a prefix whose last tuple element may be a partial string or byte array. */
  start(start: Key): BytesLike {
    return this.#key.encode === encodeTuple ? encodeTupleStart(start as KeyPart[]) : this.prefix(start);
  }

  /** Encodes a range. Throws a `TypeError` or `RangeError` for unknown options or conflicting bounds. */
  range(range: EncodedRange<Key> = {}): RangeOptions {
    return this.bounds<EncodedRange<Key>>(plainRange(range, ENCODED_RANGE_NAMES));
  }

  /** `options` with its bounds as bytes. */
  bounds<Options extends EncodedBounds<Key>>(
    options: Options,
  ): Omit<Options, keyof EncodedBounds<Key>> & RangeOptions {
    const { gt, gte, lt, lte, prefix, through, startsWith, ...others } = options;
    const bounds: { -readonly [Name in keyof RangeOptions]: RangeOptions[Name] } = others;
    if (gt !== undefined) bounds.gt = this.key(gt);
    if (gte !== undefined) bounds.gte = this.key(gte);
    if (lt !== undefined) bounds.lt = this.key(lt);
    if (lte !== undefined) bounds.lte = this.key(lte);
    if (prefix !== undefined) bounds.prefix = this.prefix(prefix);
    if (through !== undefined) {
      if (lt !== undefined) throw new ArgumentTypeError('lt cannot be used with through');
      bounds.lt = prefixEnd(keyBytes(this.prefix(through)));
    }
    if (startsWith !== undefined) {
      if (prefix !== undefined) throw new ArgumentTypeError('prefix cannot be used with startsWith');
      bounds.prefix = this.start(startsWith);
    }
    return bounds as never;
  }

  /** Encodes a key for a write. Throws a `TypeError` if it would not survive a round trip. */
  keyToWrite(key: Key): BytesLike {
    refusePromise(key, 'key');
    return whole(this.key(key), this.#key, 'key');
  }

  /** Encodes a value for a write. Throws a `TypeError` if it would not survive a round trip. */
  valueToWrite(value: Value): BytesLike {
    refusePromise(value, 'value');
    return whole(this.#value.encode(value), this.#value, 'value');
  }

  /** Decodes a key. `key` may be a string only if the codec has {@link parseKey}. */
  decodeKey(key: BytesLike): KeyRead {
    try {
      return typeof key === 'string' ? this.parseKey!(key) : this.#key.decode(key);
    } catch (error) {
      throw withKey(error, key);
    }
  }

  /** Decodes a key that is about to be deleted. Also throws `ENGINE_NOT_DECODABLE` for invalid UTF-8. */
  decodeKeyExactly(key: Uint8Array): KeyRead {
    if (this.parseKey === undefined) return this.decodeKey(key);
    try {
      return this.parseKey(exactText(key, 'key'));
    } catch (error) {
      throw withKey(error, key);
    }
  }

  /**
   * Decodes a value that is about to be replaced or deleted. Also throws `ENGINE_NOT_DECODABLE` if decoding
   * would lose information: invalid UTF-8, or a JSON integer that a number cannot represent exactly.
   */
  decodeExactly(value: Uint8Array, key?: Uint8Array): ValueRead {
    const isJson = this.#value.encode === encodings.json.encode;
    if (!isJson && this.#value.encode !== encodings.text.encode) return this.decodeValue(value, key);
    try {
      const text = exactText(value, 'value');
      const decoded = this.decodeValue(this.parseValue === undefined ? value : text);
      if (isJson) requireExactIntegers(text);
      return decoded;
    } catch (error) {
      throw withKey(error, key);
    }
  }

  /**
   * Decodes a value. In a range, `key` identifies the entry. A string requires a codec with
   * {@link parseValue}.
   */
  decodeValue(value: BytesLike, key?: BytesLike): ValueRead {
    try {
      return typeof value === 'string' ? this.parseValue!(value) : this.#value.decode(value);
    } catch (error) {
      throw withKey(error, key);
    }
  }

  /** A program's encoding may reuse its buffer for the next key or for the value, which the same call needs too. */
  #ownBytes(key: Key): BytesLike {
    const bytes = this.#key.encode(key);
    return this.#mayReuseKeys && bytes instanceof Uint8Array ? copyBytes(bytes) : bytes;
  }
}

const strictDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function exactText(bytes: Uint8Array, name: string): string {
  try {
    return strictDecoder.decode(bytes);
  } catch (cause) {
    throw new CodedError(
      'ENGINE_NOT_DECODABLE',
      `the stored ${name} is not valid UTF-8, so it cannot be returned as a string; ` +
        'read it as bytes, without a text encoding',
      {
        cause,
      },
    );
  }
}

function requireExactIntegers(json: string): void {
  if (!/\d{16}/.test(json)) return;
  JSON.parse(json, (_name, member: unknown, context?: { readonly source?: string }) => {
    const source = context?.source ?? '';
    if (!/^-?\d{16,}$/.test(source) || [String(member), exactDigits(member)].includes(source)) return member;
    throw new CodedError(
      'ENGINE_NOT_DECODABLE',
      'the stored JSON value contains an integer that a JavaScript number cannot represent exactly; ' +
        'read it as text or bytes to keep all digits',
    );
  });
}

function exactDigits(member: unknown): string {
  return Number.isFinite(member) ? BigInt(member as number).toString() : '';
}

function refusePromise(given: unknown, name: string): void {
  if (!isPromise(given)) return;
  // Avoid an unhandled rejection: the caller gets the `TypeError` instead.
  if (given instanceof Promise) given.catch(() => undefined);
  throw new ArgumentTypeError(`the ${name} is a promise; await it first`);
}

/** UTF-8 has no bytes for half of a surrogate pair. `'bytes'` takes text as the store below does. */
function whole(bytes: BytesLike, encoding: unknown, name: string): BytesLike {
  if (typeof bytes !== 'string' || encoding === encodings.bytes || bytes.isWellFormed()) return bytes;
  throw new ArgumentTypeError(
    `the ${name} must be well-formed Unicode, received an unpaired surrogate; call toWellFormed() on it`,
  );
}

/** Adds `key` to `ENGINE_NOT_DECODABLE`. It is not enumerable, so that a logged error does not show it. */
function withKey(error: unknown, key: BytesLike | undefined): unknown {
  if (key === undefined || errorCode(error) !== 'ENGINE_NOT_DECODABLE') return error;
  return Object.defineProperty(error, 'key', { value: keyBytes(key), configurable: true });
}
