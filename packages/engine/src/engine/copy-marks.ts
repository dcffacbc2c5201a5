/** Refuses to open the unfinished target of a copy, and to write to a source that was sealed. */
import { utf8 } from '@htkv/state';
import { firstForm, systemKey } from '@htkv/state/internal';
import { isDamage, storeIdOf, type LogStore } from '@htkv/storage/internal';
import { COPY_KEYS, copyUnfinished, storeSealed } from '@htkv/store/internal';

import type { CheckedConfig } from '../config/store-config.ts';

/** The value of `COPY_KEYS.seal`. */
interface Seal {
  /** A restore brings the record into a store with another id, where it means nothing. */
  readonly storeId: string;
  readonly target: string;
}

export function encodeSeal(storeId: string, target: string): string {
  return JSON.stringify({ storeId, target } satisfies Seal);
}

/** Where the store with `storeId` has moved, if `record` is its own seal. */
export function sealedFor(record: Uint8Array | undefined, storeId: string): string | undefined {
  if (record === undefined) return undefined;
  const seal = JSON.parse(new TextDecoder().decode(firstForm(record, 'the seal of a store'))) as Seal;
  return seal.storeId === storeId ? seal.target : undefined;
}

/** Closes the store if it throws `STORAGE_INCOMPLETE` or `ENGINE_SEALED`. */
export function requireNoCopyMark(store: LogStore, { dataDir, readOnly }: CheckedConfig): void {
  const read = (name: string): Uint8Array | undefined => {
    const entry = store.system.read(systemKey(COPY_KEYS.system, utf8(name)));
    return entry === undefined || entry.deleted ? undefined : entry.value;
  };
  try {
    if (read(COPY_KEYS.unfinished) !== undefined) throw copyUnfinished(dataDir);
    const target = readOnly ? undefined : sealedFor(read(COPY_KEYS.seal), storeIdOf(store));
    if (target !== undefined) throw storeSealed(target);
  } catch (error) {
    // A damaged store must stay open to its repair.
    if (isDamage(error)) return;
    store.close();
    throw error;
  }
}
