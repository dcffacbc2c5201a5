/**
 * Keys and values as `abstract-level` passes them to a database: text for the encoding `utf8`, else bytes. The store takes both,
 * and returns bytes unless it is asked for text.
 */
import type { BytesLike } from '@htkv/store';

import { decodeText } from '../base/decode-text.ts';

/** The formats that need no conversion by `abstract-level`. */
export const ENCODINGS = { utf8: true, view: true } as const;

export type Format = keyof typeof ENCODINGS;

export function inFormat(read: BytesLike, format: Format): BytesLike {
  return format === 'utf8' && typeof read !== 'string' ? decodeText(read) : read;
}
