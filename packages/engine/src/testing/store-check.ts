/** What the tests of stores have in common: bytes as text, and errors by their codes. */
import { ok, rejects } from 'node:assert/strict';

import { errorCode } from '@htkv/state';
import type { KvStore } from '@htkv/store';

export type StoreCheck = (store: KvStore) => Promise<void>;

const decoder = new TextDecoder();

export function text(bytes: Uint8Array | undefined): string | undefined {
  return bytes === undefined ? undefined : decoder.decode(bytes);
}

export function texts(list: readonly Uint8Array[]): string[] {
  return list.map((bytes) => decoder.decode(bytes));
}

/** Everything that `store` has, as text. */
export async function contentOf(store: KvStore): Promise<Record<string, string>> {
  const entries = await store.entries().toArray();
  return Object.fromEntries(entries.map((entry) => texts(entry) as [string, string]));
}

/** Fails unless `call` throws an error with `code`, or rejects with it. */
export async function failsWith(code: string, call: () => unknown): Promise<void> {
  await rejects(
    async () => call(),
    (error) => {
      ok(errorCode(error) === code, `expected ${code}, got ${String(error)}`);
      return true;
    },
  );
}

/** Names with numbers that are in their order as text too. */
export function numbered(count: number, prefix = ''): string[] {
  return Array.from({ length: count }, (_, each) => `${prefix}${String(each).padStart(6, '0')}`);
}
