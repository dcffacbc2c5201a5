/**
 * The engines that hold the keys of a store. The tier reads and replaces values in the engine that has the key; all other calls
 * go to the store, which may be an engine, a part of one, shards of either, or a part of those.
 */
import type { Entry, KvStore, RangeOptions, RangeReader, SingleNodeEngine } from '@htkv/engine';
import type { PartOfStore } from '@htkv/engine/store';
import { ArgumentTypeError, joinBytes } from '@htkv/state';

/** Keys of a store that lie in one engine, behind `prefix`. */
export interface Holder {
  readonly engine: SingleNodeEngine;
  readonly prefix: Uint8Array;
}

/** An entry as its engine has it: with the place of its value if that lies outside. */
export interface Held {
  readonly engine: SingleNodeEngine;
  /** The key in the engine. */
  readonly key: Uint8Array;
  readonly entry: Entry;
}

/** What the tier uses of a `ShardedStore`. */
interface Sharded {
  readonly shards: readonly KvStore[];
  shardsToRead(key?: Uint8Array): Iterable<KvStore>;
}

const NO_PREFIX = new Uint8Array();

/** The engines of a store; the first one is always the same. Throws a `TypeError` if it is made of anything else. */
export function enginesOf(store: KvStore): SingleNodeEngine[] {
  if (isEngine(store)) return [store];
  if (isPart(store)) return enginesOf(store.whole.store);
  if (isSharded(store)) return [...new Set(store.shards.flatMap(enginesOf))];
  throw new ArgumentTypeError('expected an open engine, a part of one, or shards of these below a tier');
}

/**
 * The holders of a store, or those that may have `key`. Reading each before the next one is taken misses no key that moves to
 * another shard meanwhile; it may be met twice.
 */
export function* holdersOf(store: KvStore, key?: Uint8Array): Generator<Holder, void, undefined> {
  if (isEngine(store)) yield { engine: store, prefix: NO_PREFIX };
  else if (isPart(store)) {
    const { store: whole, keys } = store.whole;
    for (const { engine, prefix } of holdersOf(whole, key && keys.add(key))) {
      yield { engine, prefix: joinBytes(prefix, keys.bytes) };
    }
  } else if (isSharded(store)) {
    for (const shard of store.shardsToRead(key)) yield* holdersOf(shard, key);
  }
}

/** Undefined if the key is absent. */
export function findHeld(store: KvStore, key: Uint8Array): Held | undefined {
  for (const { engine, prefix } of holdersOf(store, key)) {
    const whole = joinBytes(prefix, key);
    const entry = engine.getHeld(whole);
    if (entry !== undefined) return { engine, key: whole, entry };
  }
  return undefined;
}

/** The entries of a range with places for values that lie outside, if the store is one engine or a part of one. */
export function heldRange(
  store: KvStore,
  range: RangeOptions | undefined,
): RangeReader<[key: Uint8Array, entry: Entry]> | undefined {
  if (isEngine(store)) return store.heldEntries(range);
  if (!isPart(store)) return undefined;
  const { store: whole, keys } = store.whole;
  return heldRange(whole, keys.range(range))?.behind?.(keys.bytes);
}

/** Two copies of a package may be installed side by side, so classes do not tell what a store is. */
function has(store: unknown, name: string): boolean {
  return typeof store === 'object' && store !== null && name in store;
}

function isEngine(store: KvStore): store is SingleNodeEngine {
  return has(store, 'getHeld') && has(store, 'stats');
}

function isPart(store: KvStore): store is PartOfStore {
  return has(store, 'whole');
}

function isSharded(store: KvStore): store is KvStore & Sharded {
  return has(store, 'shardsToRead');
}
