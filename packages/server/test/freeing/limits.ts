/** The limits that a store can reach, and the locations from which it is then called. */
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { HAS_POSTGRES, sharedPostgres } from '@htkv/development/postgres-server';
import { fillDevice, whyNotMounted, withDevice } from '@htkv/development/real-device';
import { until } from '@htkv/development/real-time';
import type { Use } from '@htkv/development/resources';
import { errorCode, nodeEnvironment, SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { open, type Database } from '@htkv/open';
import { serveStore } from '@htkv/server';
import type { SharedStore } from '@htkv/shared-store';
import { onTestFinished, vi } from 'vitest';

import { fakedMemory } from '../faked-memory.ts';

export interface Site {
  /** The caller's handle. */
  readonly db: Database;
  /** A local handle of the whole store. */
  readonly owner: Database;
  readonly storage: StorageManager;
  /** Deletes a namespace as the caller would. */
  readonly deleteNamespace: (name: string) => Promise<void>;
}

export interface Limit {
  readonly code: string;
  /** Whether values can be replaced by others of their size. */
  readonly allowsOverwrites: boolean;
  readonly locations: readonly LocationName[];
  readonly isSkipped?: boolean;
  /** Runs `use` with a path for the store, and with the function that makes the store reach the limit. */
  readonly run: (use: (path: string, reach: (site: Site) => Promise<void>) => Promise<void>) => Promise<void>;
}

export type LocationName = 'owner' | 'guest' | 'client' | 'client of a guest';

const MEBIBYTE = 1024 * 1024;
const EVERYWHERE = ['owner', 'guest', 'client', 'client of a guest'] as const;
const OVER_HTTP = ['client', 'client of a guest'] as const;
/** More than have to be deleted before a store at its memory limit takes keys again. */
const FILLER_KEYS = 6000;
const OPTIONS = { memoryBudget: 4 * MEBIBYTE, durability: 'os' } as const;

export const LIMITS: Readonly<Record<string, Limit>> = {
  memory: {
    code: 'STORAGE_FULL',
    allowsOverwrites: true,
    locations: EVERYWHERE,
    run(use) {
      const memory = fakedMemory();
      return use(freshDirectory(), async ({ owner }) => {
        await fill(owner, FILLER_KEYS);
        memory.refused = ['cache', 'deferrable', 'keys'];
        await fill(owner);
      });
    },
  },
  'memory, without a directory': {
    code: 'STORAGE_NO_SPACE',
    allowsOverwrites: false,
    locations: ['owner', 'client'],
    run(use) {
      const memory = fakedMemory(2 ** 40);
      return use(':memory:', async ({ owner }) => {
        memory.roomBytes = 0;
        await fill(owner, Infinity, 4000);
      });
    },
  },
  disk: {
    code: 'STORAGE_NO_SPACE',
    allowsOverwrites: false,
    locations: EVERYWHERE,
    isSkipped: whyNotMounted('tmpfs') !== undefined,
    run: (use) =>
      withDevice({ kind: 'tmpfs', megabytes: 32 }, (volume) =>
        use(join(volume, 'data'), async ({ owner }) => {
          await fill(owner, 2000, 4000);
          await until(async () => {
            const { space } = await (owner.store as SharedStore).stats();
            return space.ballastBytes >= space.ballastBytesWanted;
          });
          fillDevice(volume);
          await fill(owner, Infinity, 4000);
        }),
      ),
  },
  index: {
    code: 'STORAGE_FULL',
    allowsOverwrites: true,
    locations: EVERYWHERE,
    async run(use) {
      limitIndex(65_536);
      await use(freshDirectory(), ({ owner }) => fill(owner));
    },
  },
  quota: {
    code: 'NAMESPACES_FULL',
    allowsOverwrites: true,
    locations: OVER_HTTP,
    run: (use) => use(freshDirectory(), reachQuota),
  },
  'quota in PostgreSQL': {
    code: 'NAMESPACES_FULL',
    allowsOverwrites: true,
    locations: ['client'],
    isSkipped: !HAS_POSTGRES,
    run: async (use) => use((await sharedPostgres()).newStoreUrl(), reachQuota),
  },
};

/** Until the test ends, engines open with a largest table of so many cells. */
export function limitIndex(cells: number): void {
  const environment = { ...nodeEnvironment(), storeLimits: { indexBytesMax: 16 * cells + 2048 } };
  // Its tombstones would be kept for their whole grace period.
  const opening = vi
    .spyOn(SingleNodeEngine, 'open')
    .mockImplementation(async (config) =>
      SingleNodeEngine.openSync({ ...config, tombstoneGraceMs: 0 }, environment),
    );
  onTestFinished(() => opening.mockRestore());
}

/** With `isNamespace`, a client calls the namespace `app`. */
export async function siteAt(
  location: LocationName,
  path: string,
  isNamespace: boolean,
  use: Use,
): Promise<Site> {
  const owner = use(await open(path, path.startsWith('postgres:') ? {} : OPTIONS));
  // Other options make it a guest.
  const local = location.endsWith('guest') ? use(await open(path, { ...OPTIONS, timeoutMs: 60_000 })) : owner;
  const storage = use(await StorageManager.open({ store: local.store }));
  if (!location.startsWith('client'))
    return { db: local, owner, storage, deleteNamespace: (name) => storage.deleteNamespace(name) };
  const options = { store: local.store, namespaces: storage, port: 0, logLevel: 'silent' } as const;
  const { url } = use(await serveStore(options));
  if (isNamespace) await storage.createNamespace('app');
  const deleteNamespace = async (name: string): Promise<void> => {
    const response = await fetch(`${url}/ns/${name}`, { method: 'DELETE' });
    if (!response.ok) throw new Error(await response.text());
  };
  return { db: use(await open(isNamespace ? `${url}/ns/app` : url)), owner, storage, deleteNamespace };
}

async function reachQuota({ db, storage }: Site): Promise<void> {
  await fill(db, 100, 100);
  const namespace = storage.namespace('app');
  const { keyCount, totalSize } = await namespace.stats();
  await namespace.updateConfig({ maxKeys: keyCount, maxTotalSize: totalSize });
}

let fillers = 0;

/** Adds `count` values below `['filler']`, or as many as are accepted. */
async function fill(db: Database, count = Infinity, valueBytes = 1): Promise<void> {
  const end = fillers + count;
  const value = new Uint8Array(valueBytes);
  for (const length of [100, 1]) {
    try {
      while (fillers < end)
        await db.putMany(Array.from({ length }, () => [['filler', (fillers += 1)], value]));
    } catch (error) {
      if (errorCode(error) !== 'STORAGE_FULL' && errorCode(error) !== 'STORAGE_NO_SPACE') throw error;
    }
  }
}
