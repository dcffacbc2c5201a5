/**
 * The engines that hold the keys of a store. The tier reads and replaces values in the engine that has the key; all other calls
 * go to the store, which may be an engine, a prefixed view of one, shards of either, or a prefixed view of those.
 */
import type { Entry, KvStore, RangeOptions, RangeReader, SingleNodeEngine } from '@htkv/engine';
import { isEngine, isKeySpace, type KeySpace } from '@htkv/engine/internal';
import { ArgumentTypeError, joinBytes } from '@htkv/state/internal';
import { isPrefixedView, isShardSet, NAMESPACE_KEYS, type PrefixedView } from '@htkv/store/internal';

/** The keys of a store that one engine has: those of `space` that begin with `prefix`. */
export interface Holder {
  readonly engine: SingleNodeEngine;
  readonly space: KeySpace;
  readonly prefix: Uint8Array;
}

/** An entry as its engine has it: with a pointer if its value is offloaded. */
export interface LocatedEntry {
  readonly holder: Holder;
  /** The key in the engine. */
  readonly key: Uint8Array;
  readonly entry: Entry;
}

const NO_PREFIX = new Uint8Array();

const enginesOfSystemKeys = new WeakMap<object, SingleNodeEngine>();

/** The engines of a store; the first one is always the same. Throws a `TypeError` if it is made of anything else. */
export function enginesOf(store: KvStore): SingleNodeEngine[] {
  const engine = isKeySpace(store) ? engineOf(store) : undefined;
  if (engine !== undefined) return [engine];
  if (isPrefixedView(store)) return enginesOf(store.whole.store);
  if (isShardSet(store)) return [...new Set(store.shards.flatMap(enginesOf))];
  throw new ArgumentTypeError(
    'this store cannot have a cold tier; ' +
      'pass an open engine, a prefixed view of one, a sharded store made of either, or a cluster node',
  );
}

/**
 * The holders of a store, or those that may have `key`. Reading each before the next one is taken misses no key that moves to
 * another shard meanwhile; it may be met twice.
 */
export function* holdersOf(store: KvStore, key?: Uint8Array): Generator<Holder, void, undefined> {
  if (isKeySpace(store)) {
    const engine = engineOf(store);
    if (engine !== undefined) yield { engine, space: store, prefix: NO_PREFIX };
  } else if (isPrefixedView(store)) {
    const { store: whole, keys } = store.whole;
    for (const holder of holdersOf(whole, key && keys.add(key))) {
      yield { ...holder, prefix: joinBytes(holder.prefix, keys.bytes) };
    }
  } else if (isShardSet(store)) {
    for (const shard of store.shardsToRead(key)) yield* holdersOf(shard, key);
  }
}

/** The system keys in which a store has its namespaces; undefined for shards, whose namespaces stay local. */
export function namespaceKeysOf(store: KvStore): PrefixedView | undefined {
  const system = store.system(NAMESPACE_KEYS.system);
  if (!isPrefixedView(system) || !isKeySpace(system.whole.store)) return undefined;
  enginesOfSystemKeys.set(system.whole.store, enginesOf(store)[0]!);
  return system;
}

/** The holders of the keys of all namespaces. Their catalog stays local. */
export function namespaceHoldersOf(store: KvStore): Holder[] {
  const system = namespaceKeysOf(store);
  return system === undefined ? [] : [...holdersOf(system.part(NAMESPACE_KEYS.data))];
}

/** The entry of `key` as its engine stores it; undefined if the key is absent. */
export function findStored(store: KvStore, key: Uint8Array): LocatedEntry | undefined {
  for (const holder of holdersOf(store, key)) {
    const whole = joinBytes(holder.prefix, key);
    const entry = holder.space.getHeld(whole);
    if (entry !== undefined) return { holder, key: whole, entry };
  }
  return undefined;
}

/** The entries of a range, with pointers for offloaded values; undefined if several engines have them. */
export function storedRange(
  store: KvStore,
  range: RangeOptions | undefined,
): RangeReader<[key: Uint8Array, entry: Entry]> | undefined {
  if (isKeySpace(store)) return engineOf(store) && store.heldEntries(range);
  if (!isPrefixedView(store)) return undefined;
  const { store: whole, keys } = store.whole;
  return storedRange(whole, keys.range(range))?.behind?.(keys.bytes);
}

/** The engine of which `store` is a key space. */
function engineOf(store: KeySpace): SingleNodeEngine | undefined {
  return isEngine(store) ? store : enginesOfSystemKeys.get(store);
}
