/** Entries, ranges and changes in the JSON and the queries of the server. */
import { boundsOf, keyBytes, type BytesLike, type Entry, type KeyRange } from '@htkv/store';

import { fromBase64, toBase64 } from './byte-text.ts';

export interface JsonEntry {
  readonly key: string;
  readonly value: string;
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt?: number;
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
