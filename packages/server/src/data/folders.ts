/**
 * The keys of a store as a tree: what follows a prefix up to the next separator is a folder. A folder is
 * skipped by seeking to the first key after it, so a page takes as many reads as it has items, however many
 * keys there are.
 */
import { Buffer } from 'node:buffer';

import type { RangeOptions } from '@htkv/engine';

import type { Page } from './user-data.ts';

/** Keys that are read at once: most folders have few keys, or very many. */
const KEYS_AT_ONCE = 64;

export interface TreeItem {
  /** A key, or the beginning that all keys of a folder have, its separator included. */
  readonly key: Uint8Array;
  /** Undefined for a folder. */
  readonly version: number | undefined;
}

export interface TreePage {
  readonly items: readonly TreeItem[];
  /** The first key that the next page may have; undefined at the end. */
  readonly next: Uint8Array | undefined;
}

export interface TreeQuery {
  readonly prefix: Uint8Array;
  /** Bytes that end the name of a folder. */
  readonly separators: Uint8Array;
  readonly limit: number;
  /** The `next` of the page before. */
  readonly from: Uint8Array | undefined;
}

type ReadKeys = (
  range: RangeOptions,
  options: { readonly limit: number; readonly bytesMax: number },
) => Promise<Page<readonly [Uint8Array, number]>>;

export async function readTree(
  readKeys: ReadKeys,
  { prefix, separators, limit, from }: TreeQuery,
): Promise<TreePage> {
  const items: TreeItem[] = [];
  let next = from;
  for (;;) {
    const range = next === undefined ? { prefix } : { prefix, gte: next };
    const { items: keys, next: isMore } = await readKeys(range, { limit: KEYS_AT_ONCE, bytesMax: Infinity });
    for (const [key, version] of keys) {
      // Skip keys inside the folder that was just listed.
      if (next !== undefined && Buffer.compare(key, next) < 0) continue;
      if (items.length === limit) return { items, next: key };
      const end = key.findIndex((byte, index) => index >= prefix.length && separators.includes(byte));
      const isKey = end === -1;
      const name = isKey ? key : key.subarray(0, end + 1);
      items.push({ key: name, version: isKey ? version : undefined });
      next = isKey ? Buffer.concat([key, Buffer.of(0)]) : afterFolder(name);
    }
    if (isMore === undefined || next === undefined) return { items, next: undefined };
  }
}

/**
 * The first key after all keys that begin with `folder`. Its last byte is a separator, never 0xff, so it can
 * be incremented.
 */
function afterFolder(folder: Uint8Array): Uint8Array {
  const next = Buffer.from(folder);
  next[next.length - 1]! += 1;
  return next;
}
