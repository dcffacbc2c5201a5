/**
 * The lengths of values, which is all that the totals need. Over a cold tier they come from the pointers, so a namespace is
 * counted and written without the bucket.
 */
import type { Awaitable, KvStore } from '@htkv/engine';

export interface SizedEntry {
  readonly version: number;
  readonly value: { readonly length: number };
}

export interface ValueSizes {
  getEntry(key: Uint8Array): Awaitable<SizedEntry | undefined>;
  values(): AsyncIterable<SizedEntry['value']>;
}

/** What a cold tier knows of a key without reading its value; undefined if the key is absent. */
export type SizeOf = (key: Uint8Array) => SizedEntry | undefined;

export function valueSizesOf(store: KvStore, sizeOf: SizeOf | undefined): ValueSizes {
  if (sizeOf === undefined) return store;
  return {
    getEntry: sizeOf,
    async *values() {
      for await (const key of store.keys()) {
        const entry = sizeOf(key);
        if (entry !== undefined) yield entry.value;
      }
    },
  };
}
