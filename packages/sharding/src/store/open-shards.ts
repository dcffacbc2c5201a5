/** Opens the shards of a store: finds out how many there are, and completes what a crash has interrupted. */
import type { Awaitable, KvStore } from '@htkv/engine';
import { ArgumentTypeError, firstForm } from '@htkv/state';
import { catchDamage, run } from '@htkv/store/internal';

import { recordCorrupt, shardMissing, wrongShard } from '../base/failure.ts';
import { completeBatches, completeRecord, type BatchTurn } from '../commit/complete-batches.ts';
import { LayoutBoard } from '../placement/layout-board.ts';
import { layoutOfKeys } from '../placement/layout-of-keys.ts';
import { Layout, SHARDS_MAX } from '../placement/layout.ts';
import { lastLossIn } from '../records/last-loss.ts';
import { BATCHES, deleteRecord, RECORDS, setRecord } from '../records/records.ts';
import { nextTurn } from '../resize/pace.ts';
import type { EngineShard, Shard } from '../shard/shard.ts';
import { checkShardStore, isStore, type Shards } from '../shard/shards.ts';

/** Opens the shard with this index, which may be new. */
export type OpenShard = (index: number) => Awaitable<KvStore>;

/**
 * The system key in the first shard that holds the layout: the old and the new number of shards, which differ
 * while keys move, and the serial.
 */
export const LAYOUT = 'layout';
/**
 * The system key in each shard that holds its identity: the id of the sharded store, the shard's index, and
 * for each time that it was added, the serial of the layout and its position in its commit order.
 */
export const IDENTITY = 'place';

const text = new TextDecoder();
const bytes = new TextEncoder();

export async function openShards(shards: Shards, open: OpenShard | undefined): Promise<LayoutBoard> {
  const first = shards.all[0];
  if (first === undefined) throw new ArgumentTypeError('expected at least one shard, got none');
  const saved = readLayout(await survivingRecord(first, LAYOUT));
  const layout = saved ?? Layout.of(shards.all.length, shards.all.length);
  await addShards(shards, layout.width, open);
  if (shards.uncertainUpToVersion !== undefined) return openUncertain(shards, saved);
  if (saved === undefined) {
    await claimShards(shards, 0, layout, { run: 0, turn: 0 });
    await saveLayout(shards, layout);
  } else {
    await checkIdentities(shards, layout.width);
    // Surplus shards wait for a resize, but snapshots and the completion of batches already read them.
    for (const { store, index } of shards.all.slice(layout.width)) await checkClaimable(first, store, index);
  }
  const { slots, run: lastRun } = await run(completeBatches(shards.all));
  await forgetBatches(shards.all, slots, lastRun);
  shards.lastLossAt = await run(lastLossIn(shards.all));
  return LayoutBoard.create(layout, lastRun + 1);
}

/** Writes nothing, so a batch that a crash has interrupted stays incomplete. */
async function openUncertain(shards: Shards, saved: Layout | undefined): Promise<LayoutBoard> {
  const { all } = shards;
  // A new store would have to claim its shards.
  if (saved === undefined && !isUncertain(all[0]!)) shards.requireCertain();
  const layout =
    saved ??
    (await layoutOfKeys(
      all.map(({ store }) => store),
      1,
    ));
  await checkIdentities(shards, layout.width);
  return LayoutBoard.create(layout, 1);
}

function isUncertain({ store }: Shard): boolean {
  return store.supports.uncertainUpToVersion !== undefined;
}

/** In a shard that has lost writes, a damaged record is one more that is missing. */
async function survivingRecord(shard: Shard, key: string): Promise<Uint8Array | undefined> {
  return catchDamage(
    () => shard.records.get(key),
    (damage) => (isUncertain(shard) ? undefined : Promise.reject(damage)),
  );
}

/** Opens shards until there are `count`. */
export async function addShards(shards: Shards, count: number, open: OpenShard | undefined): Promise<void> {
  const found = shards.all.length;
  if (found < count && open === undefined) throw shardMissing(count, found);
  for (let index = found; index < count; index += 1) {
    shards.add(await open!(index));
    // Opening an engine keeps the thread busy for some milliseconds.
    await nextTurn();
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

export async function saveLayout({ all }: Shards, { from, to, serial }: Layout): Promise<void> {
  const numbers = [from, to, serial];
  await all[0]!.records.commit([setRecord(LAYOUT, bytes.encode(numbers.join(' ')))], { durability: 'disk' });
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
  const store = (await identityOf(all[0]!))?.store ?? crypto.randomUUID();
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
 * Forgets batches that are complete. First each shard records that they are complete, in case a crash leaves
 * some of the records.
 */
export async function forgetBatches(
  shards: readonly Shard[],
  slots: ReadonlySet<string>,
  lastRun: number,
): Promise<void> {
  if (slots.size === 0) return;
  const complete = completeRecord({ run: lastRun, turn: Number.POSITIVE_INFINITY });
  await Promise.all(shards.map(({ records }) => records.commit([complete], { durability: 'disk' })));
  const deletes = Array.from(slots, (name) => deleteRecord(name));
  for (const { records } of shards) await records.commit(deletes, { durability: 'memory' });
}

export function readLayout(record: Uint8Array | undefined): Layout | undefined {
  if (record === undefined) return undefined;
  const [from = 0, to = from, serial = 0] = text
    .decode(firstForm(record, 'the layout of shards'))
    .split(' ')
    .map(Number);
  const isCount = (count: number): boolean => Number.isInteger(count) && count >= 1 && count <= SHARDS_MAX;
  if (!isCount(from) || !isCount(to)) throw recordCorrupt('the number of shards');
  return Layout.of(from, to, serial);
}

/** Throws `SHARDING_WRONG_SHARD` unless `store` is empty, or had this index beside `first`; then it returns that record. */
async function checkClaimable(
  first: Shard,
  store: KvStore,
  index: number,
): Promise<ShardIdentity | undefined> {
  const identity = readIdentity(await store.system(RECORDS).get(IDENTITY));
  if (identity === undefined) {
    if ((await store.keys({ limit: 1 }).toArray()).length === 0) return undefined;
    throw wrongShard(index, 'a store that has keys of its own');
  }
  const isOurs = identity.store === (await identityOf(first))?.store;
  if (isOurs && identity.index === index) return identity;
  throw wrongShard(index, `shard ${identity.index} of ${isOurs ? 'it' : 'another'}`);
}

async function checkIdentities({ all }: Shards, count: number): Promise<void> {
  let first: ShardIdentity | undefined;
  for (const shard of all.slice(0, count)) {
    const identity = await identityOf(shard);
    first ??= identity;
    if (identity === undefined && isUncertain(shard)) continue;
    if (identity === undefined) throw wrongShard(shard.index, 'a store that never was one');
    if (identity.store !== first?.store) throw wrongShard(shard.index, 'one of another store');
    if (identity.index !== shard.index) throw wrongShard(shard.index, `shard ${identity.index}`);
  }
}

/** Where the changes of a shard begin that was made part of the store after the layout with this serial. */
export function beginOf({ records }: EngineShard, serial: number): number {
  const claims =
    readIdentity(records.get(IDENTITY))?.claims.map((claim) => claim.split(':').map(Number)) ?? [];
  return claims.find(([claimed = 0]) => Layout.isLater(claimed, serial))?.[1] ?? 0;
}

async function identityOf(shard: Shard): Promise<ShardIdentity | undefined> {
  return readIdentity(await survivingRecord(shard, IDENTITY));
}

interface ShardIdentity {
  readonly store: string;
  readonly index: number;
  readonly claims: readonly string[];
}

export function readIdentity(record: Uint8Array | undefined): ShardIdentity | undefined {
  if (record === undefined) return undefined;
  const [store, index, claims] = text.decode(firstForm(record, 'the identity of a shard')).split(' ');
  if (store === undefined || index === undefined) throw recordCorrupt('the identity of a shard');
  return { store, index: Number(index), claims: claims?.split(',') ?? [] };
}
