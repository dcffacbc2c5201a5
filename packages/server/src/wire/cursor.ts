/**
 * Cursors of pages. A cursor is a key, so it stays valid whatever is written. A key that is too long for a URL is named by its
 * beginning and a digest instead, and found again among the keys that begin so.
 */
import { Buffer } from 'node:buffer';
import { createHash } from 'node:crypto';

import type { RangeOptions } from '@htkv/engine';
import { checkRange, PagedRange } from '@htkv/store/internal';

import { HttpFailure, invalidRequest } from '../base/http-failure.ts';

/** With the headers of a request, a longer key does not fit into 16 KiB as base64. */
const URL_KEY_BYTES_MAX = 11_000;
const BEGINNING_BYTES = 4096;

/** The first keys of a range, and whether more follow. */
export type ReadKeys = (range: RangeOptions) => Promise<{
  readonly items: readonly (readonly [Uint8Array, number])[];
  readonly next: Uint8Array | undefined;
}>;

/** `letter` says which route the cursor is of; `k` and the key is the form that `htkvctl` has. */
export function cursorOf(letter: string, key: Uint8Array | undefined, isForUrl: boolean): string | undefined {
  if (key === undefined) return undefined;
  if (!isForUrl || key.length <= URL_KEY_BYTES_MAX) return letter + Buffer.from(key).toString('base64url');
  return `${letter}${Buffer.from(key.subarray(0, BEGINNING_BYTES)).toString('base64url')}.${digestOf(key)}`;
}

/** Throws `SERVER_REQUEST_INVALID`, and `SERVER_CURSOR_GONE` if a key that was too long has been deleted. */
export async function keyOfCursor(
  letter: string,
  cursor: string,
  bounds: RangeOptions,
  readKeys: ReadKeys,
): Promise<Uint8Array> {
  const [, given, text = '', digest] = /^(\w)([\w-]*)(?:\.([\w-]+))?$/.exec(cursor) ?? [];
  if (given !== letter) throw invalidRequest('invalid cursor; pass the cursor from the previous page');
  const prefix = Buffer.from(text, 'base64url');
  if (digest === undefined) return prefix;
  if (prefix.length !== BEGINNING_BYTES)
    throw invalidRequest('invalid cursor; pass the cursor from the previous page');
  // Search within the request's own range: the caller may not be permitted to read more.
  const isNarrower = bounds.prefix !== undefined && bounds.prefix.length > prefix.length;
  const range = isNarrower ? bounds : { ...bounds, prefix };
  const keys = new PagedRange(checkRange(range), Infinity, async (rest) => {
    const { items, next } = await readKeys(rest);
    return { items, last: next };
  });
  for await (const [key] of keys) if (digestOf(key) === digest) return key;
  throw new HttpFailure(
    410,
    'SERVER_CURSOR_GONE',
    'the cursor is no longer valid, because the last key of the previous page was deleted; start again ' +
      'with POST /entries, whose cursors stay valid',
  );
}

function digestOf(key: Uint8Array): string {
  return createHash('sha256').update(key).digest('base64url');
}
