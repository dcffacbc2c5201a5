/** Entries, ranges and changes in the JSON and the queries of the server. */
import { keyBytes, type BytesLike, type Entry } from '@htkv/store';
import { boundsOf, type KeyRange } from '@htkv/store/internal';

export interface JsonEntry {
  readonly key: string;
  readonly value: string;
  readonly encoding: string;
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt?: number;
}

/** The members of parsed JSON; none unless it is an object. */
export function membersOf(json: unknown): Readonly<Record<string, unknown>> {
  return (typeof json === 'object' && json !== null ? json : {}) as Record<string, unknown>;
}

/** Undefined unless `text` is JSON. */
export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function isEntry(json: unknown, hasValue: boolean): json is JsonEntry {
  const { key, value, version } = membersOf(json);
  return typeof key === 'string' && typeof version === 'number' && (!hasValue || typeof value === 'string');
}

export function entryOf({ value, version, timestamp, expiresAt }: JsonEntry): Entry {
  const entry = { value: fromBase64(value), version, timestamp };
  return expiresAt === undefined ? entry : { ...entry, expiresAt };
}

export function keyText(key: BytesLike): string {
  return toBase64(keyBytes(key));
}

/** The bounds of a range for a query or a body; none without a range. */
export function boundTexts(range: KeyRange | undefined): Record<string, string> {
  const bounds = Object.entries(range === undefined ? {} : boundsOf(range));
  return Object.fromEntries(bounds.map(([name, key]) => [name, toBase64(key as Uint8Array)]));
}

/** Arguments of a call are on the stack, so long arrays are converted in pieces. */
const PIECE = 0x8000;

/** Bytes as base64, with what every runtime has. */
export function toBase64(bytes: Uint8Array): string {
  let text = '';
  for (let start = 0; start < bytes.length; start += PIECE) {
    // Spreading would go through an iterator, which takes five times as long.
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(start, start + PIECE)) as string;
  }
  return btoa(text);
}

/** Bytes as base64url, without padding. */
export function toBase64Url(bytes: Uint8Array): string {
  return toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

export function fromBase64(text: string): Uint8Array {
  const characters = atob(text);
  const bytes = new Uint8Array(characters.length);
  for (let index = 0; index < bytes.length; index += 1) bytes[index] = characters.charCodeAt(index);
  return bytes;
}

/** Random bytes that distinguish one write from all others. */
const KEY_BYTES = 16;
/** A call for random bytes costs as much for one key as for many. */
const KEYS_AT_ONCE = 64;
let random = new Uint8Array();

export function newIdempotencyKey(): string {
  if (random.length === 0) random = crypto.getRandomValues(new Uint8Array(KEY_BYTES * KEYS_AT_ONCE));
  const key = toBase64Url(random.subarray(0, KEY_BYTES));
  random = random.subarray(KEY_BYTES);
  return key;
}
