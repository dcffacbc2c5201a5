/** Uses every local kind of store under fake timers. A call that waits for a fake timer hangs. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { acquireLock, openQueue } from '@htkv/coordination';
import type { Use } from '@htkv/development/resources';
import { collection } from '@htkv/documents';
import type { KvStore } from '@htkv/engine';
import { open } from '@htkv/open';

import { STORES } from '../combinations/stores.ts';

export interface FakeClock {
  readonly install: () => unknown;
  readonly advance: (milliseconds: number) => unknown;
  readonly runAll: () => unknown;
  readonly restore: () => unknown;
}

export const LOCAL_STORES: readonly string[] = [
  'engine',
  'prefixed view',
  'namespace',
  'sharded namespace',
  'shards',
  'cold tier',
  'shared owner',
  'shared guest',
  'open(path)',
  ':memory:',
];

const HOUR_MS = 3_600_000;

/** Opens the store, installs the fake timers, and restores the real ones before the last calls. */
export async function runScenario(kind: string, directory: string, clock: FakeClock): Promise<void> {
  const resources: AsyncDisposable[] = [];
  try {
    const { store, root } = await openStore(kind, join(directory, kind), (resource) => {
      resources.unshift(resource);
      return resource;
    });
    clock.install();
    // More than one turn's worth of a range or an index build.
    await useStore(store, clock, kind === ':memory:' ? 1_100 : 10);
    if (kind === 'shared guest') await root!.close();
    await store.put('after a takeover', '');
    await clock.runAll();
    clock.restore();
    await store.put('with real timers', '');
  } finally {
    for (const resource of resources) await resource[Symbol.asyncDispose]();
  }
}

async function openStore(
  kind: string,
  dataDir: string,
  use: Use,
): Promise<{ store: KvStore; root?: KvStore | undefined }> {
  if (kind === ':memory:') return use(await open(kind));
  return kind === 'open(path)' ? use(await open(dataDir)) : STORES[kind]!.open(dataDir, use);
}

async function useStore(store: KvStore, clock: FakeClock, documents: number): Promise<void> {
  const watch = store.watch({ key: 'session', expiry: true });
  await store.put('session', '', { ttl: HOUR_MS, durability: 'memory' });
  assert.equal((await watch.next()).value?.type, 'set');
  await clock.advance(HOUR_MS);
  assert.equal(await store.get('session'), undefined);
  assert.equal((await watch.next()).value?.type, 'expire');
  await watch.return();

  const events = Array.from({ length: documents }, (_, id) => ({ at: new Date(id), id }));
  const key = ({ at }: (typeof events)[number]): Date => at;
  await (await collection(store, 'events', { key })).putMany(events);
  const indexed = await collection(store, 'events', { key, indexes: { id: ({ id }) => id } });
  assert.equal((await indexed.get(new Date(7)))?.at.getTime(), 7);
  assert.equal((await indexed.values().toArray()).length, events.length);

  const append = (): Promise<void> =>
    store.transaction(async (tx) => {
      tx.put('count', 'x'.repeat(1 + ((await tx.get('count'))?.length ?? 0)));
    });
  await Promise.all(Array.from({ length: 8 }, append));
  assert.equal((await store.get('count'))?.length, 8);

  const lock = await acquireLock(store, 'leader');
  const next = acquireLock(store, 'leader');
  await lock.release();
  await (await next).release();

  const queue = openQueue<string>(store, 'mails');
  let ran = Promise.withResolvers<string>();
  const worker = queue.work((data) => ran.resolve(data), { onError: (error) => ran.reject(error) });
  await queue.add('delayed', { delay: HOUR_MS });
  await queue.add('immediate');
  assert.equal(await ran.promise, 'immediate');
  ran = Promise.withResolvers();
  while ((await queue.counts()).running > 0) await store.put('wait', '');
  // Far beyond the job's lease.
  await clock.advance(2 * HOUR_MS);
  assert.equal(await ran.promise, 'delayed');
  await worker.close();
}
