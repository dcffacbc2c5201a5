/** The system keys that say which stores are the shards, and which of them has a key. */
import type { Entry, KvStore } from '@htkv/engine';
import { firstForm } from '@htkv/state/internal';
import { catchDamage, SHARD_KEYS } from '@htkv/store/internal';

import { recordCorrupt } from '../base/failure.ts';
import { Layout, SHARDS_MAX } from '../placement/layout.ts';
import { RECORDS } from './records.ts';

/**
 * The system key in the first shard that holds the layout: the old and the new number of shards, which differ
 * while keys move, and the serial.
 */
export const LAYOUT = 'layout';
/**
 * The system key in each shard that holds its identity: the id of the sharded store, the shard's index, and
 * for each time that it was added, the serial of the layout and its position in its commit order.
 */
export const IDENTITY: string = SHARD_KEYS.identity;

export interface ShardIdentity {
  readonly store: string;
  readonly index: number;
  readonly claims: readonly string[];
}

const text = new TextDecoder();

/** A system key of sharding; undefined if it is absent or damaged. */
export async function survivingEntry(store: KvStore, key: string): Promise<Entry | undefined> {
  return catchDamage(
    () => store.system(RECORDS).getEntry(key),
    () => undefined,
  );
}

/** Whether the store has that system key of sharding, or any; a damaged one counts. */
export async function hasRecord(store: KvStore, prefix = ''): Promise<boolean> {
  return (await store.system(RECORDS).count({ prefix, limit: 1 })) > 0;
}

export async function layoutIn(first: KvStore): Promise<Layout | undefined> {
  const record = (await survivingEntry(first, LAYOUT))?.value;
  if (record === undefined) return undefined;
  const [from = 0, to = from, serial = 0] = text
    .decode(firstForm(record, 'the layout of shards'))
    .split(' ')
    .map(Number);
  const isCount = (count: number): boolean => Number.isInteger(count) && count >= 1 && count <= SHARDS_MAX;
  if (!isCount(from) || !isCount(to)) throw recordCorrupt('the number of shards');
  return Layout.of(from, to, serial);
}

export async function saveLayout(first: KvStore, { from, to, serial }: Layout): Promise<void> {
  await first.system(RECORDS).put(LAYOUT, `${from} ${to} ${serial}`, { durability: 'disk' });
}

export async function identityIn(store: KvStore): Promise<ShardIdentity | undefined> {
  return readIdentity((await survivingEntry(store, IDENTITY))?.value);
}

export function readIdentity(record: Uint8Array | undefined): ShardIdentity | undefined {
  if (record === undefined) return undefined;
  const [store, index, claims] = text.decode(firstForm(record, 'the identity of a shard')).split(' ');
  if (store === undefined || index === undefined) throw recordCorrupt('the identity of a shard');
  return { store, index: Number(index), claims: claims?.split(',') ?? [] };
}
