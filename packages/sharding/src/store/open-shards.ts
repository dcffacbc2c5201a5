/** Opens the shards of a store: finds out how many there are, and completes what a crash has interrupted. */
import type { Awaitable, KvStore } from '@htkv/engine';
import { ArgumentTypeError } from '@htkv/state/internal';
import { realTime, run } from '@htkv/store/internal';

import { isOutOfSpace, shardMissing, shardUncertain, wrongShard } from '../base/failure.ts';
import { slotAfter } from '../commit/batch-slots.ts';
import {
  completeBatches,
  completeRecord,
  type BatchTurn,
  type Completion,
} from '../commit/complete-batches.ts';
import { MissingWrites } from '../commit/missing-writes.ts';
import { keyHash } from '../placement/key-hash.ts';
import { LayoutBoard } from '../placement/layout-board.ts';
import { layoutOfKeys } from '../placement/layout-of-keys.ts';
import { hasKeys, shardsInUse } from '../placement/layout-of-keys.ts';
import { Layout, SHARDS_MAX } from '../placement/layout.ts';
import { lastLossIn } from '../records/last-loss.ts';
import {
  hasRecord,
  IDENTITY,
  identityIn,
  layoutIn,
  readIdentity,
  saveLayout,
  type ShardIdentity,
} from '../records/layout-records.ts';
import { BATCHES, deleteRecord, setRecord } from '../records/records.ts';
import type { EngineShard, Shard } from '../shard/shard.ts';
import { checkShardStore, isStore, type Shards } from '../shard/shards.ts';
import { isBlank, isIdentityLost, isLayoutDoubtful, restoreLayout } from './restore-layout.ts';

/** Opens the shard with this index, which may be new. */
export type OpenShard = (index: number) => Awaitable<KvStore>;

/** A store that has lost all system keys is taken for a shard if so many of its keys belong there. */
const KEYS_AS_PROOF = 32;

const text = new TextDecoder();
const bytes = new TextEncoder();

export async function openShards(shards: Shards, open: OpenShard | undefined): Promise<LayoutBoard> {
  const first = shards.all[0];
  if (first === undefined) throw new ArgumentTypeError('at least one shard is required');
  let saved = await layoutIn(first.store);
  await addShards(shards, saved?.width ?? 0, open);
  const isDoubtful = await isLayoutDoubtful(storesOf(shards));
  if (isDoubtful && open !== undefined) await addFormerShards(shards, open);
  const stores = storesOf(shards);
  const hasLost = isDoubtful || (saved !== undefined && (await isIdentityLost(stores.slice(0, saved.width))));
  if (hasLost) await checkIdentities(shards, saved);
  if (
    shards.uncertainUpToVersion !== undefined ||
    (hasLost && !stores.every(({ supports }) => supports.writes))
  )
    return openWithoutWrites(shards, saved, isDoubtful);
  if (hasLost) saved = await restoreLayout(stores);
  const layout = saved ?? Layout.of(stores.length, stores.length);
  if (saved === undefined) {
    await claimShards(shards, 0, layout, { run: 0, turn: 0 });
    await saveLayout(first.store, layout);
  } else {
    await checkIdentities(shards, layout);
    // Surplus shards wait for a resize, but snapshots and the completion of batches already read them.
    for (const { store, index } of shards.all.slice(layout.width)) await checkClaimable(first, store, index);
  }
  const completion = await run(completeBatches(shards.all));
  // The store opens on a full device, where deletes can make room for what is missing.
  if (completion.missing.length > 0 && !isOutOfSpace(completion.failure)) throw completion.failure;
  const missing = new MissingWrites(completion);
  const areForgotten = await forgetBatches(shards.all, completion);
  shards.lastLossAt = await run(lastLossIn(shards.all));
  const board = LayoutBoard.create(
    layout,
    completion.run + 1,
    areForgotten ? 0 : slotAfter(completion.slots),
  );
  for (const shard of shards.all) board.mark(shard.index, missing.lacks(shard));
  return board;
}

/** Writes nothing, so a batch that a crash has interrupted stays incomplete. */
async function openWithoutWrites(
  shards: Shards,
  saved: Layout | undefined,
  isDoubtful: boolean,
): Promise<LayoutBoard> {
  // A new store would have to claim its shards.
  if (saved === undefined && !isDoubtful) throw shardUncertain();
  const layout = isDoubtful ? await layoutOfKeys(storesOf(shards), 1, saved) : saved!;
  await checkIdentities(shards, layout);
  return LayoutBoard.create(layout, 1);
}

function storesOf({ all }: Shards): KvStore[] {
  return all.map(({ store }) => store);
}

/** Without a layout, only a blank store shows where the shards end. */
async function addFormerShards(shards: Shards, open: OpenShard): Promise<void> {
  for (let count = shards.all.length; count < SHARDS_MAX; count += 1) {
    const { store, index } = shards.at(count - 1);
    if (index > 0 && (await isBlank(store))) return;
    if (((await identityIn(store))?.index ?? index) !== index) return;
    await addShards(shards, count + 1, open);
  }
}

/** Opens shards until there are `count`. */
export async function addShards(shards: Shards, count: number, open: OpenShard | undefined): Promise<void> {
  const found = shards.all.length;
  if (found < count && open === undefined) throw shardMissing(count, found);
  for (let index = found; index < count; index += 1) {
    shards.add(await open!(index));
    // Opening an engine keeps the thread busy for some milliseconds.
    await realTime.nextTurn();
  }
}

/** Wraps `open` for a resize: a store that cannot become a shard is closed again, and never gets among them. */
export function openingClaimable({ all }: Shards, open: OpenShard): OpenShard {
  return async (index) => {
    const store = await open(index);
    try {
      checkShardStore(store);
      await checkClaimable(all[0]!, store, index);
    } catch (error) {
      if (isStore(store) && !all.some((shard) => shard.store === store)) await store.close();
      throw error;
    }
    return store;
  };
}

/**
 * Makes shards part of the store. Their next versions are higher than all before, so that a key that moves or is created again
 * never has a version a second time. No batch up to `last` is incomplete in them.
 */
export async function claimShards(
  { all }: Shards,
  from: number,
  { serial }: Layout,
  last: BatchTurn,
): Promise<void> {
  const store = (await identityIn(all[0]!.store))?.store ?? crypto.randomUUID();
  for (const shard of all.slice(from)) {
    const identity = await checkClaimable(all[0]!, shard.store, shard.index);
    const version = Math.max(...all.map((each) => each.nextVersion() ?? 0));
    const claims = [...(identity?.claims ?? []), `${serial}:${shard.position}`];
    const record = bytes.encode(`${store} ${shard.index} ${claims.join(',')}`);
    // A store that was a shard before has batch records of that time, and other shards still have its parts
    // of those batches. These must not be applied again: they would delete keys that come back.
    const batches = await shard.records.keys({ prefix: BATCHES }).toArray();
    const commands = [
      ...batches.map((name) => deleteRecord(text.decode(name))),
      completeRecord(last),
      setRecord(IDENTITY, record, version === 0 ? undefined : version),
    ];
    await shard.records.commit(commands, { durability: 'disk' });
  }
}

/**
 * Forgets all batches, and returns true, unless one is unfinished or a shard has no space. First each shard records that they are
 * complete, in case a crash leaves some of the records.
 */
export async function forgetBatches(shards: readonly Shard[], completion: Completion): Promise<boolean> {
  const { slots, missing } = completion;
  if (missing.length > 0 || slots.size === 0) return missing.length === 0;
  const complete = completeRecord({ run: completion.run, turn: Number.POSITIVE_INFINITY });
  const deletes = Array.from(slots, (name) => deleteRecord(name));
  try {
    const options = { durability: 'disk', freesRoom: true } as const;
    await Promise.all(shards.map(({ records }) => records.commit([complete], options)));
    for (const { records } of shards) await records.commit(deletes, { durability: 'os' });
    return true;
  } catch (error) {
    if (!isOutOfSpace(error)) throw error;
    return false;
  }
}

/** Throws `SHARDING_WRONG_SHARD` unless `store` is empty, or had this index beside `first`; then it returns that record. */
async function checkClaimable(
  first: Shard,
  store: KvStore,
  index: number,
): Promise<ShardIdentity | undefined> {
  const identity = await identityIn(store);
  if (identity === undefined) {
    if (!(await hasKeys(store))) return undefined;
    throw wrongShard(index, 'a store that already contains keys');
  }
  const isOurs = identity.store === (await identityIn(first.store))?.store;
  if (isOurs && identity.index === index) return identity;
  throw wrongShard(index, `shard ${identity.index} of ${isOurs ? 'this' : 'another'} store`);
}

/** Throws `SHARDING_WRONG_SHARD` unless the stores are the shards of `layout`; without one, all up to the last that has keys. */
async function checkIdentities(shards: Shards, layout: Layout | undefined): Promise<void> {
  const stores = storesOf(shards);
  const count = layout?.width ?? (await shardsInUse(stores));
  let first: ShardIdentity | undefined;
  for (const [index, store] of stores.slice(0, count).entries()) {
    const identity = await identityIn(store);
    first ??= identity;
    if (identity === undefined) {
      if (await hasLostIdentity(store, index, layout ?? Layout.of(count, count))) continue;
      throw wrongShard(
        index,
        (await hasKeys(store)) ? 'a store that has never been a shard' : 'an empty store',
      );
    }
    if (identity.store !== first?.store) throw wrongShard(index, 'a shard of another store');
    if (identity.index !== index) throw wrongShard(index, `shard ${identity.index}`);
  }
}

/** Whether a store without an identity has been that shard. A blank one is not: it may be a volume that is not mounted. */
async function hasLostIdentity(store: KvStore, index: number, layout: Layout): Promise<boolean> {
  if (store.supports.uncertainUpToVersion !== undefined) return true;
  const keys = await store.keys({ limit: KEYS_AS_PROOF }).toArray();
  if (!keys.every((key) => layout.allows(keyHash(key), index))) return false;
  return (await hasRecord(store)) || (keys.length === KEYS_AS_PROOF && layout.from > 1);
}

/** Where the changes of a shard begin that was made part of the store after the layout with this serial. */
export function beginOf({ records }: EngineShard, serial: number): number {
  const claims =
    readIdentity(records.get(IDENTITY))?.claims.map((claim) => claim.split(':').map(Number)) ?? [];
  return claims.find(([claimed = 0]) => Layout.isLater(claimed, serial))?.[1] ?? 0;
}
