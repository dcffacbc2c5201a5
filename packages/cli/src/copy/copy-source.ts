/**
 * Reads the source of a copy in visits. A directory is opened read-only for each, as a snapshot: that takes no lock and needs no owner,
 * so the application may stop, restart or change its owner at any time, and may be a server that does not share the store.
 */
import { CodedError, type Change, type KvStore, type Position, type SingleNodeEngine } from '@htkv/engine';
import { keysOutOfOrder, lockHolderOf } from '@htkv/engine/internal';
import type { PostgresStore } from '@htkv/postgres';
import { REPLICA_KEYS, SHARD_KEYS } from '@htkv/store/internal';

import { holdStore } from '../context/held-stores.ts';
import { readStore } from '../context/open-store.ts';
import { withPostgres, type PostgresLocation } from '../context/postgres-location.ts';
import { folderAt, partNote } from '../context/store-folder.ts';
import { isNodeDirectory } from '../store/node-directory.ts';
import { stateOfFiles } from '../store/state-of-files.ts';
import { storeIdOf } from '../store/store-id.ts';
import { cannotCopy } from './copy-failures.ts';
import { spaceOf } from './key-spaces.ts';
import { postgresCounters } from './store-counter.ts';

export type SourceChange = Change<Position> & { readonly isSystem: boolean };

export interface SourceView {
  /** Has every write up to `position`. In PostgreSQL it also shows later ones. */
  readonly store: KvStore;
  readonly id: string;
  readonly position: number;
  readonly counter: number;
  /** The number of user keys or an estimate, for the progress of a long visit. */
  readonly size: number | undefined;
  readonly mayHaveOffloaded: boolean;
  /** The changes after `since`, at least up to `position`. Throws `ENGINE_SEQUENCE_COMPACTED` if some are gone. */
  changes(since: number): AsyncIterable<readonly SourceChange[]>;
  /** Throws if ranges would miss keys. */
  requireComplete(): Promise<void>;
}

export interface CopySource {
  /** A `long` visit keeps the files that a writer removes meanwhile. A `short` one costs less, and runs `use` again instead. */
  visit<Result>(length: 'short' | 'long', use: (view: SourceView) => Promise<Result>): Promise<Result>;
  /** Cheaper than a visit. False if nothing was written since the last one began. */
  mayHaveChanged(): Promise<boolean>;
  /** Whether a process has the store open for writing. Undefined if that cannot be known. */
  isOpen(): boolean | undefined;
}

/** Entries are read once, so a cache would only take memory from the application. */
export const COPY_MEMORY_BUDGET: number = 32 * 1024 * 1024;
/** How often a watch that has nothing to deliver is asked for its position. */
const POSITION_POLL_MS = 5;

export async function withSource<Result>(
  location: string | PostgresLocation,
  use: (source: CopySource) => Promise<Result>,
): Promise<Result> {
  if (typeof location !== 'string')
    return withPostgres(location, 'read', (store) => use(postgresSource(location, store)));
  if (folderAt(location) !== undefined || partNote(location) !== undefined)
    throw cannotCopy(
      'it is a folder of namespaces or shards, or a part of one; move its data with a program that opens it',
    );
  return use(directorySource(location));
}

function directorySource(dataDir: string): CopySource {
  let files: string | undefined;
  return {
    visit: (length, use) => {
      files = stateOfFiles(dataDir);
      const useEngine = async (engine: SingleNodeEngine) => use(await viewOfEngine(dataDir, engine));
      return length === 'long'
        ? holdStore(dataDir, useEngine, { memoryBudget: COPY_MEMORY_BUDGET })
        : readStore(dataDir, useEngine, COPY_MEMORY_BUDGET);
    },
    mayHaveChanged: async () => files === undefined || files !== stateOfFiles(dataDir),
    isOpen: () => (lockHolderOf(dataDir)?.verdict ?? 'gone') !== 'gone',
  };
}

async function viewOfEngine(dataDir: string, engine: SingleNodeEngine): Promise<SourceView> {
  if (isNodeDirectory(engine) || engine.system(REPLICA_KEYS.system).has(REPLICA_KEYS.lossy))
    throw cannotCopy(
      'it belongs to a cluster node or a replica; use export and import with the --url of a running node',
    );
  if (engine.system(SHARD_KEYS.system).has(SHARD_KEYS.identity))
    throw cannotCopy(
      'it is one shard of a sharded store; move its data with a program that opens all shards',
    );
  const { size, hasValuesOutside, lastSequence, latestVersion } = engine.stats();
  return {
    store: engine,
    id: await storeIdOf(dataDir, engine),
    position: lastSequence,
    counter: latestVersion,
    size,
    mayHaveOffloaded: hasValuesOutside,
    async *changes(since) {
      for await (const changes of engine.commitLog.read({ from: since + 1, system: true }).batches())
        yield changes.map((change) => ({ ...change, isSystem: change.system === true }));
    },
    async requireComplete() {
      if ((await keysOutOfOrder(engine)) > 0)
        throw new CodedError(
          'STORAGE_CORRUPT',
          `the ordered index of ${dataDir} lacks keys; run htkvctl check`,
        );
    },
  };
}

function postgresSource(location: PostgresLocation, store: PostgresStore): CopySource {
  let visited: number | undefined;
  return {
    async visit(length, use) {
      const size = length === 'long' ? (await store.stats()).size : undefined;
      const { lastSequence: position, latestVersion } = await postgresCounters(store);
      visited = position;
      return use({
        store,
        id: await storeIdOf(location, store),
        position,
        counter: latestVersion,
        size,
        mayHaveOffloaded: false,
        async *changes(since) {
          for (const isSystem of [false, true]) yield* watchUpTo(store, isSystem, since, position);
        },
        requireComplete: async () => undefined,
      });
    },
    mayHaveChanged: async () => (await postgresCounters(store)).lastSequence !== visited,
    isOpen: () => undefined,
  };
}

async function* watchUpTo(
  store: KvStore,
  isSystem: boolean,
  since: number,
  end: number,
): AsyncGenerator<readonly SourceChange[], void, undefined> {
  const watch = spaceOf(store, isSystem).watch({ since });
  const hasArrived = (): boolean => Number(watch.position) >= end;
  // The last write may be in the other space. The watch then passes it without delivering anything.
  let isWaiting = false;
  const timer = setInterval(() => isWaiting && hasArrived() && void watch.return(), POSITION_POLL_MS);
  try {
    const batches = watch.batches();
    while (!hasArrived()) {
      isWaiting = true;
      const { done, value } = await batches.next();
      isWaiting = false;
      if (done === true) return;
      yield value.map((change) => ({ ...change, isSystem }));
    }
  } finally {
    clearInterval(timer);
    await watch.return();
  }
}
