/** The columns of the table. To add one, add an entry to `STORES`. */
import assert from 'node:assert/strict';
import { renameSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';

import { HttpStore } from '@htkv/client';
import { ClusterStore } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { HAS_POSTGRES, sharedPostgres } from '@htkv/development/postgres-server';
import { until } from '@htkv/development/real-time';
import type { Use } from '@htkv/development/resources';
import { nodeEnvironment, prefixed, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { enginesBelow } from '@htkv/engine/internal';
import { StorageManager } from '@htkv/namespaces';
import { open as openDatabase } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { ShardedStore } from '@htkv/sharding';
import { openShared, type SharedStore } from '@htkv/shared-store';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';

import { AttachedThread } from './attached-thread.ts';
import type { Subject } from './cell.ts';
import type { FEATURES } from './features.ts';

export interface OpenStore extends Subject {
  readonly engines: readonly (SingleNodeEngine | SharedStore)[];
  /** A count that grows when a timer of the layer above the engines has run. */
  readonly progress?: () => number;
  /** Runs the features instead of the main thread. */
  readonly thread?: AttachedThread;
}

interface Column {
  readonly open: (dataDir: string, use: Use) => Promise<OpenStore>;
  /** All other features must work. A feature that worked in a release must never be added here. */
  readonly refuses?: { readonly [Name in keyof typeof FEATURES]?: string };
  readonly isSkipped?: boolean;
}

/** The defaults, except for sizes and times. The sweep removes an expired entry only after `tombstoneGraceMs`. */
const CONFIG = {
  memoryBudget: 2 ** 22,
  maxSegmentSize: 2 ** 18,
  ballastBytes: 0,
  tombstoneGraceMs: 0,
  expirySweepIntervalMs: 20,
  scrubIntervalMs: 100,
};
const NODE_CONFIG = {
  ...CONFIG,
  memoryBudget: 2 ** 26,
  maxSegmentSize: undefined,
  tombstoneGraceMs: undefined,
  fsyncIntervalMs: 100,
};
/** Enough to make every segment worth compacting. */
const GARBAGE_BYTES = 8192;

const NO_USERS = { users: 'VALIDATION_TYPE' };
const NO_NAMESPACES = { namespaces: 'ENGINE_UNSUPPORTED' };
const NO_FILES = { 'backup files': 'SERVER_NOT_SUPPORTED' };
const NO_BACKUPS = { ...NO_FILES, 'continuous backups': 'BACKUP_UNSUPPORTED' };

export const STORES: Readonly<Record<string, Column>> = {
  '`open(path)`': {
    refuses: { ...NO_USERS, ...NO_FILES },
    async open(dataDir, use) {
      // The peer owns the directory, because its backup is closed last.
      const peer = use(await openDatabase(dataDir, { ...CONFIG, durability: 'disk' })).store;
      const { store } = use(await openDatabase(dataDir, CONFIG));
      return { store, root: peer, peer, engines: [store as SharedStore] };
    },
  },
  "`open(':memory:')`": {
    refuses: { ...NO_USERS, ...NO_BACKUPS },
    async open(_, use) {
      const { store } = use(await openDatabase(':memory:', CONFIG));
      return { store, engines: [store as SharedStore] };
    },
  },
  "`open('postgres://…')`": {
    refuses: { ...NO_USERS, ...NO_BACKUPS },
    isSkipped: !HAS_POSTGRES,
    async open(_, use) {
      const url = (await sharedPostgres()).newStoreUrl();
      // Other options give the peer its own connections.
      const peer = use(await openDatabase(url, { timeoutMs: 60_000 })).store;
      return { store: use(await openDatabase(url)).store, peer, engines: [] };
    },
  },
  engine: { open: openEngine },
  'index budget': {
    async open(dataDir, use) {
      const budget = {
        indexMemoryBudget: 2 ** 20,
        ordered: true,
        indexLoadFactor: 0.1,
        maxSegmentSize: 2 ** 16,
      };
      const store = use(await SingleNodeEngine.open({ ...CONFIG, ...budget, dataDir }));
      await Promise.all(Array.from({ length: 5000 }, (_, key) => store.system('evicted').put(`${key}`, '')));
      assert.ok(store.stats().coldIndex!.coldKeys > 0);
      return { store, root: store, engines: [store] };
    },
  },
  'attached thread': {
    refuses: { 'continuous backups': 'BACKUP_UNSUPPORTED' },
    async open(dataDir, use) {
      const below = await openEngine(dataDir, use);
      return { ...below, thread: use(new AttachedThread(below.store)) };
    },
  },
  'prefixed view': {
    refuses: NO_BACKUPS,
    async open(dataDir, use) {
      const below = await openEngine(dataDir, use);
      return { ...below, store: prefixed(below.store, 'tenant/') };
    },
  },
  namespace: {
    refuses: { ...NO_NAMESPACES, ...NO_USERS, ...NO_BACKUPS },
    async open(dataDir, use) {
      const below = await openEngine(dataDir, use);
      const storage = use(await StorageManager.open({ store: below.store }));
      return { ...below, store: (await storage.createNamespace('tenant')).store };
    },
  },
  'sharded namespace': {
    refuses: { ...NO_NAMESPACES, ...NO_USERS, ...NO_BACKUPS },
    async open(dataDir, use) {
      const storage = use(await StorageManager.open({ dataDir, engine: CONFIG }));
      const { store } = await storage.createNamespace('tenant', { shardCount: 2 });
      return { store, engines: enginesBelow(storage) };
    },
  },
  shards: {
    refuses: { ...NO_NAMESPACES, ...NO_USERS, ...NO_BACKUPS },
    async open(dataDir, use) {
      const engines = await Promise.all(
        ['0', '1'].map(async (name) => (await openEngine(join(dataDir, name), use)).store),
      );
      return { engines, store: use(await ShardedStore.open(engines)) };
    },
  },
  'cold tier': {
    refuses: NO_USERS,
    async open(dataDir, use) {
      const below = await openEngine(dataDir, use);
      const tier = { objects: new MemoryObjects(), intervalMs: 20, migrationAgeMs: 0, valueBytesMin: 1 };
      const store = use(await TieredStore.open(below.store, tier));
      return { ...below, store, root: store, tier, progress: () => store.tier.stats().moved.values };
    },
  },
  'shared owner': { refuses: { ...NO_USERS, ...NO_FILES }, open: openMember },
  'shared guest': {
    refuses: { ...NO_USERS, ...NO_FILES },
    async open(dataDir, use) {
      const { root } = await openMember(dataDir, use);
      return { ...(await openMember(dataDir, use)), root, peer: root };
    },
  },
  'HTTP client': {
    refuses: {
      ...NO_NAMESPACES,
      ...NO_USERS,
      ...NO_BACKUPS,
      '`serveStore`': 'SERVER_FORBIDDEN',
      'backup files': 'SERVER_FORBIDDEN',
    },
    async open(dataDir, use) {
      const below = await openEngine(dataDir, use);
      const { url } = use(await serveStore({ store: below.store, port: 0, logLevel: 'warn' }));
      return { ...below, store: use(new HttpStore(url)) };
    },
  },
  cluster: {
    async open(dataDir, use) {
      const machine = { ...nodeEnvironment(), moveFile: renameSync, removeDirectory: rmdirSync };
      let ticks = 0;
      // A node calls the roll, repairs damage and balances values once a second.
      const later: typeof machine.later = (delayMs, task) =>
        machine.later(delayMs, () => {
          if (delayMs === 1000) ticks += 1;
          task();
        });
      const options = { log: new MemoryLog(), create: {}, engine: NODE_CONFIG, timeoutMs: 600_000 };
      const open = async (node: string): Promise<ClusterStore> =>
        use(
          await ClusterStore.open({ ...options, node, dataDir: join(dataDir, node) }, { ...machine, later }),
        );
      const [store, peer] = [await open('a'), await open('b')];
      return { store, root: store, peer, engines: [store.replica, peer.replica], progress: () => ticks };
    },
  },
};

/** The columns whose calls are those of a plain engine. */
export const SAME_AS_ENGINE: ReadonlySet<string> = new Set(['index budget', 'attached thread']);

/** The columns that can run on this machine. */
export const STORE_NAMES: readonly string[] = Object.keys(STORES).filter(
  (name) => STORES[name]!.isSkipped !== true,
);

/** Waits for the timers of the store, and then compacts each of its engines. The statistics prove that both happened. */
export async function maintain({ store, engines, progress }: OpenStore): Promise<void> {
  const before = await Promise.all(engines.map(async (engine) => engine.stats()));
  const progressBefore = progress?.() ?? 0;
  // Enough keys to reach every shard.
  const keys = Array.from({ length: 8 }, (_, index) => `filler/${index}`);
  await store.putMany(keys.map((key) => [key, new Uint8Array(GARBAGE_BYTES)]));
  await store.putMany(
    keys.map((key) => [key, 'expires']),
    { ttl: 1 },
  );
  await store.put('filler/cold', new Uint8Array(1024));
  await until(() => progress === undefined || progress() > progressBefore);
  for (const [index, engine] of engines.entries()) {
    await until(async () => {
      const { sweep, scrub, openSnapshots } = await engine.stats();
      // Expired entries stay for open snapshots, and for the fixed grace period of a replica.
      const isSwept =
        openSnapshots > 0 || !engine.supports.writes || sweep.keysSwept > before[index]!.sweep.keysSwept;
      return isSwept && scrub.passes > before[index]!.scrub.passes;
    });
    const compacts = async (whole: boolean): Promise<boolean> => {
      const { segmentsRemoved, segmentsRetained } = await engine.runCompactionNow({ whole });
      return segmentsRemoved + segmentsRetained > 0;
    };
    // An ordinary pass skips a segment that is held for a continuous backup.
    assert.ok((await compacts(false)) || (await compacts(true)), 'a compaction must rewrite a segment');
    assert.equal((await engine.stats()).background.lastFailure, undefined);
  }
}

async function openEngine(dataDir: string, use: Use): Promise<OpenStore & { store: SingleNodeEngine }> {
  const store = use(await SingleNodeEngine.open({ ...CONFIG, dataDir }));
  return { store, root: store, engines: [store] };
}

async function openMember(dataDir: string, use: Use): Promise<OpenStore & { root: KvStore }> {
  const store = use(await openShared({ ...CONFIG, dataDir }));
  return { store, root: store, engines: [store] };
}
