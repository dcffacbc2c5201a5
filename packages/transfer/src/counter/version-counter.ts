/**
 * Carries a store's version counter through an export and an import. Fencing tokens are versions, and a released lock leaves no
 * entry, so the versions of the entries do not tell how far a store has counted.
 */
import type { KvStore } from '@htkv/store';
import { backendOf, storesBelow } from '@htkv/store/internal';

import { COUNTER_KEY, type TransferEntry } from '../base/transfer-entry.ts';

/** An engine or a node has the first, and a shared store the second. */
interface Counting {
  readonly latestVersion?: () => number;
  readonly stats?: () => unknown;
}

/** A longer value is not kept in memory while the next one is read. */
const HELD_BYTES_MAX = 1024 * 1024;
/** In 2001. A much earlier time would be refused as one in seconds. */
const LONG_AGO = 10 ** 12;

/** The highest version that `layer` has assigned, in any shard; 0 if it does not tell. */
export async function counterOf(layer: object): Promise<number> {
  return Math.max(0, ...(await Promise.all(countingStoresOf(layer).map(ownCounterOf))));
}

/** Makes each later version of `layer` higher than `version`, in every shard. Resolves once that is durable. */
export async function raiseCounter(layer: object, version: number): Promise<void> {
  for (const store of countingStoresOf(layer)) {
    if ((await ownCounterOf(store)) < version)
      await store.commit([{ type: 'delete', key: COUNTER_KEY, version }], { durability: 'disk' });
  }
}

/** The highest version that the source of `entry` is known to have assigned. */
export function counterIn({ version = 0, versionCounter = 0 }: TransferEntry): number {
  return Math.max(version, versionCounter);
}

/** An entry that only carries the counter. It has expired, so it also raises the counter where it is imported as an ordinary one. */
export function counterEntry(counter: number): TransferEntry {
  const times = { timestamp: LONG_AGO, expiresAt: LONG_AGO };
  return { key: COUNTER_KEY, value: new Uint8Array(), version: counter, ...times, versionCounter: counter };
}

/**
 * The entries of an export. If none has the version `counter`, the last one gets it as `versionCounter`. Without any, `mayAdd`
 * allows a {@link counterEntry}.
 */
export async function* withCounter(
  entries: AsyncIterable<readonly [key: Uint8Array, entry: Omit<TransferEntry, 'key'>]>,
  counter: number,
  mayAdd: boolean,
): AsyncGenerator<TransferEntry, void, undefined> {
  let isCarried = counter === 0;
  let held: TransferEntry | undefined;
  try {
    for await (const [key, entry] of entries) {
      if (held !== undefined) yield held;
      held = undefined;
      isCarried ||= (entry.version ?? 0) >= counter;
      if (isCarried) yield { ...entry, key };
      else if (entry.value.length <= HELD_BYTES_MAX) held = { ...entry, key };
      else {
        isCarried = true;
        yield { ...entry, key, versionCounter: counter };
      }
    }
  } catch (error) {
    if (held !== undefined) yield held;
    throw error;
  }
  if (held !== undefined) yield { ...held, versionCounter: counter };
  else if (!isCarried && mayAdd) yield counterEntry(counter);
}

function countingStoresOf(layer: object): KvStore[] {
  const below = 'latestVersion' in layer ? [] : storesBelow(layer);
  return below.length === 0 ? [layer as KvStore] : [...new Set(below.flatMap(countingStoresOf))];
}

async function ownCounterOf(store: object): Promise<number> {
  const counting: Counting = store;
  if (counting.latestVersion !== undefined) return counting.latestVersion();
  // The statistics of a client lack it, and its token may not be allowed to read them.
  const stats = backendOf(store).isServed ? undefined : await counting.stats?.();
  return (stats as { readonly latestVersion?: number } | undefined)?.latestVersion ?? 0;
}
