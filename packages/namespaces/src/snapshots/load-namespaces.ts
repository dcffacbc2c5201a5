/**
 * Loads a snapshot into new namespaces. They have no names until the caller writes them to the catalog, when
 * all is on disk.
 */
import type { ShardedStore } from '@htkv/sharding';

import type { Backing } from '../backing/backing.ts';
import type { CatalogEntry } from '../backing/catalog.ts';
import { decodeNamespaces, type SavedNamespace } from './namespace-snapshot.ts';

export interface LoadedNamespace {
  readonly name: string;
  readonly entry: CatalogEntry;
  readonly store: ShardedStore;
}

interface Draft {
  readonly name: string;
  readonly id: string;
  readonly config: CatalogEntry['config'];
  readonly store: ShardedStore;
  keyCount: number;
  totalSize: number;
}

/** Entries that are written together. */
const BATCH_KEYS = 512;
const BATCH_BYTES = 1_048_576;

/**
 * `accept` checks the namespaces of the file before any of it is written, and gives each its name, settings and a new id, or
 * undefined to leave it out. The whole file is checked in any case. If it fails, nothing is left.
 */
export async function loadNamespaces(
  backing: Backing,
  chunks: AsyncIterable<Uint8Array>,
  path: string,
  accept: (
    saved: readonly SavedNamespace[],
  ) => readonly ((SavedNamespace & { readonly id: string }) | undefined)[],
): Promise<LoadedNamespace[]> {
  /** The namespaces that are being loaded, by their number in the file. */
  const drafts = new Map<number, Draft>();
  let batch: [key: Uint8Array, value: Uint8Array][] = [];
  let [batchOf, bytes] = [0, 0];
  const flush = async (): Promise<void> => {
    if (batch.length > 0) await drafts.get(batchOf)!.store.putMany(batch, { durability: 'memory' });
    [batch, bytes] = [[], 0];
  };
  try {
    await decodeNamespaces(chunks, path, {
      async begin(saved) {
        for (const [number, accepted] of accept(saved).entries()) {
          if (accepted === undefined) continue;
          const { name, config, id } = accepted;
          const store = await backing.open(id, config.shardCount);
          drafts.set(number, { name, id, config, store, keyCount: 0, totalSize: 0 });
        }
      },
      async put(number, key, value) {
        const draft = drafts.get(number);
        if (draft === undefined) return;
        if (number !== batchOf || batch.length >= BATCH_KEYS || bytes >= BATCH_BYTES) await flush();
        batchOf = number;
        batch.push([key, value]);
        bytes += value.length;
        draft.keyCount += 1;
        draft.totalSize += value.length;
      },
    });
    await flush();
    for (const { store } of drafts.values()) await store.flush();
  } catch (error) {
    for (const { id, store } of drafts.values()) {
      await store.close();
      await backing.clear(id);
    }
    throw error;
  }
  return Array.from(drafts.values(), ({ name, id, config, store, keyCount, totalSize }) => {
    return { name, entry: { id, config, stats: { keyCount, totalSize } }, store };
  });
}
