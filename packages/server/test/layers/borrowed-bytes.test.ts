/**
 * Proves that every kind of store borrows keys and values only until a call returns. Each call is made with buffers that are
 * overwritten before its promise is awaited, and must give what an engine gives.
 */
import { encoded, prefixed, type KvStore } from '@htkv/engine';
import { StorageManager, type Namespace } from '@htkv/namespaces';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, onTestFinished, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { openTwo } from './kinds-of-store.ts';

type Lend = (text: string) => Uint8Array;

const ENGINE = { memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };

const CALLS: Readonly<Record<string, (store: KvStore, lend: Lend) => unknown>> = {
  put: (store, lend) => store.put(lend('a'), lend('1')),
  putMany: (store, lend) => store.putMany(['b', 'c', 'd', 'e', 'f'].map((key) => [lend(key), lend('2')])),
  get: (store, lend) => store.get(lend('a')),
  has: (store, lend) => store.has(lend('a')),
  getMany: (store, lend) => store.getMany([lend('a'), lend('b')]),
  hasMany: (store, lend) => store.hasMany([lend('a'), lend('b')]),
  count: (store, lend) => store.count({ prefix: lend('a') }),
  entries: (store, lend) => store.entries({ gte: lend('b'), lt: lend('d') }).toArray(),
  delete: (store, lend) => store.delete(lend('b')),
  increment: (store, lend) => store.increment(lend('a')),
  update: (store, lend) => store.update(lend('c'), () => 'updated'),
  consume: (store, lend) => store.consume(lend('d')).then((found) => found !== undefined),
  clear: (store, lend) => store.clear({ prefix: lend('e') }),
  submit: (store, lend) => store.submit({ type: 'set', key: lend('g'), value: lend('3') }),
  commit: async (store, lend) => {
    const options = { conditions: [{ key: lend('y') }], ranges: [{ prefix: lend('y'), versions: [] }] };
    return (await store.commit([{ type: 'set', key: lend('h'), value: lend('4') }], options)).outcomes;
  },
};

const NAMESPACE_CALLS: Readonly<Record<string, (namespace: Namespace, lend: Lend) => Promise<unknown>>> = {
  set: (namespace, lend) => namespace.set(lend('a'), lend('1'), { contentType: 'text/css' }),
  contentTypeOf: (namespace, lend) => namespace.contentTypeOf(lend('a')),
  setMultiple: async (namespace, lend) =>
    (await namespace.setMultiple([[lend('b'), lend('2')] as const], 'bestEffort')).isSuccess,
  update: (namespace, lend) => namespace.update(lend('b'), lend('3')),
  consume: (namespace, lend) => namespace.consume(lend('a')),
};

async function engine(): Promise<KvStore> {
  return (await openTwo('an engine'))[0];
}

async function guest(): Promise<KvStore> {
  return (await openTwo('a shared store'))[1];
}

async function namespaceOf(shardCount: number): Promise<Namespace> {
  const storage = await StorageManager.open({ dataDir: freshDirectory(), engine: ENGINE });
  onTestFinished(() => storage.close());
  return storage.createNamespace('app', { shardCount });
}

const STORES: Readonly<Record<string, () => Promise<KvStore>>> = {
  'a server': async () => (await openTwo('a server'))[0],
  'a cluster': async () => (await openTwo('a cluster'))[0],
  'the owner of a shared store': async () => (await openTwo('a shared store'))[0],
  'a guest of a shared store': guest,
  'a prefixed view of a guest': async () => prefixed(await guest(), 'p/'),
  'an encoded view of a guest': async () => encoded(await guest(), {}) as unknown as KvStore,
  'a namespace of two shards': async () => (await namespaceOf(2)).store,
  'a cold tier': async () => {
    const store = await TieredStore.open(await engine(), { objects: new MemoryObjects(), intervalMs: 0 });
    onTestFinished(() => store.close());
    return store;
  },
};

/** The result of each call, and the entries after it. With `isReused`, the buffers become `z` when the call has returned. */
async function resultsOf<Target>(
  target: Target,
  store: KvStore,
  calls: Readonly<Record<string, (target: Target, lend: Lend) => unknown>>,
  isReused: boolean,
): Promise<Record<string, string>> {
  const results: Record<string, string> = {};
  const shown = (_: string, value: unknown): unknown =>
    value instanceof Uint8Array ? new TextDecoder().decode(value) : value;
  await store.put('z', '9');
  for (const [name, call] of Object.entries(calls)) {
    const lent: Uint8Array[] = [];
    const result = call(target, (text) => lent[lent.push(new TextEncoder().encode(text)) - 1]!);
    for (const bytes of isReused ? lent : []) bytes.fill(0x7a);
    results[name] = JSON.stringify([await result, await store.entries().toArray()], shown);
  }
  return results;
}

test.for(Object.keys(STORES))('%s takes the bytes as they are at the call', async (kind) => {
  const [model, store] = [await engine(), await STORES[kind]!()];
  // An encoded view has no `submit` or `increment`, and its `commit` takes no ranges.
  const { submit: _submit, increment: _increment, commit: _commit, ...encodedCalls } = CALLS;
  const calls = 'submit' in store ? CALLS : encodedCalls;
  expect(await resultsOf(store, store, calls, true)).toEqual(await resultsOf(model, model, calls, false));
});

test('the calls of a namespace take the bytes as they are at the call', async () => {
  const [model, reused] = [await namespaceOf(1), await namespaceOf(1)];
  expect(await resultsOf(reused, reused.store, NAMESPACE_CALLS, true)).toEqual(
    await resultsOf(model, model.store, NAMESPACE_CALLS, false),
  );
});
