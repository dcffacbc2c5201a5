/** Proves that no call walks over the holes of a huge sparse array. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { indexed } from '@htkv/documents';
import { encoded, prefixed, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { open } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { expect, test } from 'vitest';

const REFUSED = { code: 'VALIDATION_TYPE' };
const SET = [{ type: 'set', key: 'a', value: 'b' }] as const;

/** Its only item ends a walk that would take minutes, or exhaust the heap. */
function sparse(): never {
  const get = (): never => {
    throw new Error('too much work');
  };
  return Object.defineProperty(Object.assign([], { length: 4e9 }), 100_000, { get }) as never;
}

function openEngine(): Promise<SingleNodeEngine> {
  return SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 22 });
}

test('every list of a store is refused, also in a view and over HTTP', async () => {
  await using engine = await openEngine();
  await using server = await serveStore({ store: engine, host: '127.0.0.1', port: 0, logLevel: 'silent' });
  await using remote = await open(server.url);
  const calls: ((store: KvStore) => unknown)[] = [
    (store) => store.getMany(sparse()),
    (store) => store.putMany(sparse()),
    (store) => store.commit(sparse()),
    (store) => store.submitBatch(sparse()),
    (store) => store.submit({ type: 'batch', commands: sparse() }),
    (store) => store.commit(SET, { conditions: sparse() }),
    (store) => store.commit(SET, { ranges: sparse() }),
    (store) => store.commit(SET, { ranges: [{ prefix: 'a', versions: sparse() }] }),
  ];
  for (const store of [engine, prefixed(engine, Buffer.from('p')), remote.store])
    for (const call of calls) await expect(async () => call(store)).rejects.toMatchObject(REFUSED);
  await expect(async () => engine.applyEntry(sparse())).rejects.toMatchObject(REFUSED);
});

test('a namespace refuses the keys', async () => {
  await using engine = await openEngine();
  await using manager = await StorageManager.open({ store: engine });
  const namespace = await manager.createNamespace('orders');
  await expect(namespace.getMultiple(sparse(), 'allOrNothing')).rejects.toMatchObject(REFUSED);
  await expect(namespace.deleteMultiple(sparse(), 'allOrNothing')).rejects.toMatchObject(REFUSED);
});

test('an index of a store refuses the terms', async () => {
  await using engine = await openEngine();
  const posts = await indexed(encoded(prefixed(engine, 'posts/'), { key: 'text', value: 'json' }), {
    tag: { each: sparse },
  });
  await expect(posts.put('a', {})).rejects.toMatchObject(REFUSED);
});

test('an index of a collection skips holes, as it skips undefined', async () => {
  await using db = await open(':memory:');
  let reads = 0;
  const tags = new Proxy(Object.assign<string[], object>([], { 7: 'first', 3_999_999_999: 'last' }), {
    get(target, name): unknown {
      if ((reads += 1) > 100_000) throw new Error('too much work');
      return Reflect.get(target, name);
    },
  });
  const posts = await db.collection('posts', { indexes: { tag: { each: () => tags } } });
  await posts.put({});
  expect(await posts.by.tag.terms().toArray()).toEqual(['first', 'last']);
});
