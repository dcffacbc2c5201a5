/**
 * The cases of the gate `memory` that fill a store and free it again, with the default options of `open`:
 * `memory-freeing.ts PACKAGES ROLE WAY CALLER DIRECTORY`. The role `owner` runs under the limit and fills the store. If the caller
 * is a guest or a client, it is a process of its own, and the two signal each other through files.
 */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import type * as Namespaces from '../packages/namespaces/src/index.ts';
import type * as Open from '../packages/open/src/index.ts';
import type * as Server from '../packages/server/src/index.ts';
import type { SharedStore } from '../packages/shared-store/src/index.ts';

interface Way {
  /** Writes what {@link free} removes. The rest of the memory is then filled with plain values. */
  readonly prepare: (db: Open.Database) => Promise<void>;
  readonly free: (db: Open.Database, location: string) => Promise<void>;
}

const BATCH_LENGTH = 1000;
/** More than the reserve of a full index. */
const COUNT = 40_000;
const CALLERS = 16;
const POLL_MS = 50;

const [packages, role, way, caller, directory] = process.argv.slice(2) as [
  string,
  string,
  string,
  string,
  string,
];
const load = (name: string): Promise<unknown> => import(`${packages}${name}/dist/index.js`);
const { open } = (await load('open')) as typeof Open;

const WAYS: Readonly<Record<string, Way>> = {
  clear: {
    prepare: async () => undefined,
    async free(db) {
      await concurrently((index) => db.put(index % 100, index));
      await concurrently(async (index) => assert(await db.delete(index)));
      await db.clear();
      assert.equal(await db.count(), 0);
    },
  },
  documents: {
    async prepare(db) {
      const users = await usersIn(db);
      for (let first = 0; first < COUNT; first += BATCH_LENGTH)
        await users.putMany(rangeOf(first).map((id) => ({ id, city: 'Oslo' })));
    },
    async free(db) {
      const users = await usersIn(db);
      await concurrently((id) => users.put({ id, city: 'Lima' }));
      assert.equal(await users.by.city.count({ eq: 'Lima' }), COUNT);
      assert.equal(await users.clear(), COUNT);
    },
  },
  queue: {
    async prepare(db) {
      const mails = db.queue<number>('mails');
      for (let first = 0; first < COUNT; first += BATCH_LENGTH)
        await db.transaction(async (tx) => {
          for (const index of rangeOf(first)) await mails.in(tx).add(index);
        });
    },
    async free(db) {
      const mails = db.queue<number>('mails');
      const left = new Set(rangeOf(0, COUNT));
      const { promise, resolve, reject } = Promise.withResolvers<void>();
      const worker = mails.work(
        (data) => {
          assert(left.delete(data));
          if (left.size === 0) resolve();
        },
        { concurrency: CALLERS, onError: reject },
      );
      await promise;
      await worker.close();
      assert.deepEqual(await mails.counts(), { waiting: 0, delayed: 0, running: 0, dead: 0 });
    },
  },
  namespace: {
    async prepare(db) {
      await using storage = await storageOf(db);
      const { store } = await storage.createNamespace('tenant');
      for (let first = 0; first < 2 * COUNT; first += BATCH_LENGTH)
        await store.putMany(rangeOf(first).map((index) => [`${index}`, 'value']));
    },
    async free(db, location) {
      if (caller === 'client') return assert((await fetch(`${location}/ns/tenant`, { method: 'DELETE' })).ok);
      await using storage = await storageOf(db);
      await storage.deleteNamespace('tenant');
    },
  },
};

await (role === 'owner' ? own() : call());

async function own(): Promise<void> {
  await using db = await open(directory);
  await WAYS[way]!.prepare(db);
  const { serveStore } = caller === 'client' ? ((await load('server')) as typeof Server) : {};
  await using namespaces = serveStore && (await storageOf(db));
  const server = await serveStore?.({ store: db.store, namespaces, port: 0, logLevel: 'silent' });
  const count = await fill(db, 0);
  assert.equal((await db.stats()).isWritable, false);
  if (caller === 'owner') await WAYS[way]!.free(db, directory);
  else {
    signal('full', server?.url ?? directory);
    await signalled('freed');
  }
  await (db.store as SharedStore).runCompactionNow();
  const added = (await fill(db, count)) - count;
  console.log(`new keys are refused after ${count}, and then after another ${added}`);
  assert(added >= (way === 'clear' ? count : COUNT) / 2);
  await server?.close();
}

async function call(): Promise<void> {
  const location = await signalled('full');
  try {
    await using db = await open(location);
    await WAYS[way]!.free(db, location);
  } finally {
    signal('freed', '');
  }
}

/** Adds keys from `first` on until one is refused, and returns that. */
async function fill(db: Open.Database, first: number): Promise<number> {
  let next = first;
  for (const length of [BATCH_LENGTH, 1]) {
    try {
      for (; ; next += length) await db.putMany(rangeOf(next, length).map((key) => [key, true]));
    } catch (error) {
      if ((error as { readonly code?: unknown }).code !== 'STORAGE_FULL') throw error;
    }
  }
  return next;
}

async function concurrently(write: (index: number) => Promise<unknown>): Promise<void> {
  await Promise.all(
    rangeOf(0, CALLERS).map(async (first) => {
      for (let index = first; index < COUNT; index += CALLERS) await write(index);
    }),
  );
}

function usersIn(db: Open.Database) {
  return db.collection('users', {
    key: (user: { readonly id: number; readonly city: string }) => user.id,
    indexes: { city: ({ city }) => city },
  });
}

async function storageOf({ store }: Open.Database): Promise<Namespaces.StorageManager> {
  return ((await load('namespaces')) as typeof Namespaces).StorageManager.open({ store });
}

function rangeOf(start: number, length: number = BATCH_LENGTH): number[] {
  return Array.from({ length }, (_, at) => start + at);
}

function signal(name: string, text: string): void {
  writeFileSync(`${directory}.part`, text);
  renameSync(`${directory}.part`, `${directory}.${name}`);
}

async function signalled(name: string): Promise<string> {
  while (!existsSync(`${directory}.${name}`)) await sleep(POLL_MS);
  return readFileSync(`${directory}.${name}`, 'utf8');
}
