/**
 * Loads a snapshot into new namespaces. They have no names until the caller writes them to the catalog, when
 * all is on disk.
 */
import { errorCode, type SingleInput } from '@htkv/engine';
import { syncShards } from '@htkv/sharding/internal';

import type { Backing, Space } from '../backing/backing.ts';
import type { CatalogEntry } from '../backing/catalog.ts';
import { NOTHING, Tally, Totals } from '../namespace/totals.ts';
import { decodeNamespaces, loadedOf, type SavedNamespace } from './namespace-snapshot.ts';

export interface LoadedNamespace {
  readonly entry: CatalogEntry;
  readonly space: Space;
  /** The version of its mark in the catalog. */
  readonly mark: number;
}

/** Entries that are written together. */
const BATCH_KEYS = 512;
const BATCH_BYTES = 262_144;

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
  const drafts = new Map<number, LoadedNamespace & { readonly tally: Tally }>();
  let batch: SingleInput[] = [];
  let [batchOf, bytes] = [0, 0];
  const flush = async (): Promise<void> => {
    // At `memory`, a full device could roll the batch back unnoticed.
    if (batch.length > 0) await drafts.get(batchOf)!.space.store.commit(batch, { durability: 'os' });
    [batch, bytes] = [[], 0];
  };
  try {
    await decodeNamespaces(chunks, path, {
      async begin(saved) {
        for (const [number, accepted] of accept(saved).entries()) {
          if (accepted === undefined) continue;
          const { name, config, id } = accepted;
          const loaded = saved[number]!.name === name ? loadedOf(saved[number]!) : undefined;
          const mark = await backing.catalog.markLoading(id);
          const space = await backing.open(id, config.shardCount);
          drafts.set(number, {
            entry: { name, id, config, stats: NOTHING, loaded },
            space,
            mark,
            tally: new Tally(),
          });
        }
      },
      async put(number, key, { value, expiresAt }) {
        const draft = drafts.get(number);
        if (draft === undefined) return;
        if (number !== batchOf || batch.length >= BATCH_KEYS || bytes + value.length > BATCH_BYTES)
          await flush();
        batchOf = number;
        batch.push({ type: 'set', key, value, expiresAt });
        bytes += value.length;
        draft.tally.add({ value, expiresAt });
      },
    });
    await flush();
    for (const { space, tally } of drafts.values()) {
      await new Totals(space).reset(tally, NOTHING);
      if (space.sharded !== undefined) await syncShards(space.sharded);
    }
  } catch (error) {
    await discardLoaded(backing, [...drafts.values()]);
    // Its advice, not to retry, does not hold for a batch that has just been discarded.
    throw errorCode(error) === 'SHARDING_BATCH_UNFINISHED' ? (error as Error).cause : error;
  }
  return [...drafts.values()];
}

/** Deletes namespaces that were loaded and have got no name. If that fails once they are marked, the next opening does it. */
export async function discardLoaded(backing: Backing, loaded: readonly LoadedNamespace[]): Promise<void> {
  try {
    for (const { entry, mark } of loaded) await backing.catalog.markDeleting(entry.id, mark);
  } finally {
    for (const { space } of loaded) await space.sharded?.close();
    for (const { entry } of loaded) {
      await backing.clear(entry.id);
      await backing.catalog.forget(entry.id);
    }
  }
}

/** Throws the error of a commit; first it calls `onRefused` if the commit has certainly written nothing for lack of space. */
export async function afterRefusal(error: unknown, onRefused?: () => Promise<void>): Promise<never> {
  const code = errorCode(error);
  if (code === 'STORAGE_NO_SPACE' || code === 'STORAGE_FULL') await onRefused?.();
  throw error;
}
