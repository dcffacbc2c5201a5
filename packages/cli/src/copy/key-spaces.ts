/** The two key spaces of a store, and the system keys that belong to its place and so stay behind. */
import { Buffer } from 'node:buffer';

import type { KvStore } from '@htkv/engine';
import {
  BACKUP_KEYS,
  COPY_KEYS,
  prefixOfSystem,
  RECEIPT_KEYS,
  REPLICA_KEYS,
  TIER_KEYS,
  wholeOf,
} from '@htkv/store/internal';

import { printable } from '../terminal/printable.ts';

/** A system key begins with the length and the name of its key space. */
export interface StoredKey {
  readonly isSystem: boolean;
  readonly key: Uint8Array;
}

const OF_THE_PLACE: ReadonlySet<string> = new Set([
  // Positions in the source's log. With them, the target would continue a backup or a cluster's log that it has never seen.
  BACKUP_KEYS.system,
  REPLICA_KEYS.system,
  // The claim on a bucket. With it, the target's tier would delete objects that backups of the source need.
  TIER_KEYS.system,
  `${TIER_KEYS.system}/sync`,
  `${TIER_KEYS.system}/lease`,
  // Only the next owner of the same directory looks for them.
  RECEIPT_KEYS.system,
  COPY_KEYS.system,
]);
const SHOWN_BYTES = 60;

export function spaceOf(store: KvStore, isSystem: boolean): KvStore {
  return isSystem ? wholeOf(store.system(COPY_KEYS.system)).store : store;
}

export function copyKey(name: string): Uint8Array {
  return prefixOfSystem(COPY_KEYS.system).add(name);
}

export function travels({ isSystem, key }: StoredKey): boolean {
  // A prefixed view appends a colon and a length to the name.
  return !isSystem || !OF_THE_PLACE.has(systemNameOf(key).split(':')[0]!);
}

/** The beginning of a key, safe to print. */
export function shownKey({ isSystem, key }: StoredKey): string {
  const own = isSystem ? key.subarray(1 + key[0]!) : key;
  const text = printable(own.subarray(0, SHOWN_BYTES)) + (own.length > SHOWN_BYTES ? '...' : '');
  return isSystem ? `${text} (system key of ${systemNameOf(key)})` : text;
}

function systemNameOf(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset + 1, key[0]).toString('latin1');
}
