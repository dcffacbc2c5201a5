/**
 * Entries as `--json` prints them. The form is stable: members may be added, but not changed or removed. `encoding`
 * says how `key` and `value` are encoded: as requested, else `utf8` if both are text, else `base64`, so that any
 * bytes can be restored. A value whose JSON would be longer than a string may be is `base64`, too.
 */
import { Buffer, constants, isUtf8 } from 'node:buffer';

import { digitsOf, type ByteEncoding } from '../terminal/byte-encoding.ts';
import { jsonBytesOf } from '../terminal/printable.ts';

export interface JsonEntry {
  readonly key: string;
  /** Absent if only keys were asked for. */
  readonly value?: string;
  readonly encoding: ByteEncoding;
}

/** Leaves space for the key and the other members. */
const VALUE_TEXT_MAX = constants.MAX_STRING_LENGTH - 1024 * 1024;
/** The characters of `\u0000`. */
const ESCAPE_LENGTH = 6;

/** The members that describe an entry, or its key alone. */
export function jsonEntry(key: Uint8Array, value: Uint8Array | undefined, asked: ByteEncoding): JsonEntry {
  const encoding = encodingFor(key, value, asked);
  if (value === undefined) return { key: encoded(key, encoding), encoding };
  return { key: encoded(key, encoding), value: encoded(value, encoding), encoding };
}

export function encodingFor(
  key: Uint8Array,
  value: Uint8Array | undefined,
  asked: ByteEncoding,
): ByteEncoding {
  const isText = isUtf8(key) && (value === undefined || isUtf8(value));
  const isPossible = (asked !== 'utf8' || isText) && (value === undefined || fitsInString(value, asked));
  return isPossible ? asked : 'base64';
}

function fitsInString(value: Uint8Array, encoding: ByteEncoding): boolean {
  if (encoding === 'base64' || value.length * ESCAPE_LENGTH <= VALUE_TEXT_MAX) return true;
  return (encoding === 'hex' ? 2 * value.length : jsonBytesOf(value)) <= VALUE_TEXT_MAX;
}

function encoded(bytes: Uint8Array, encoding: ByteEncoding): string {
  if (encoding !== 'utf8') return digitsOf(bytes, encoding);
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('utf8');
}
