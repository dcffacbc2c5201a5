/** Proves that an adapter's `clear()` deletes the adapter's keys, whatever they are, and nothing that the library maintains. */
import { HtkvKeyv } from '@htkv/adapters/keyv';
import { HtkvLevel } from '@htkv/adapters/level';
import { htkvDriver } from '@htkv/adapters/unstorage';
import { acquireLock, openQueue } from '@htkv/coordination';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { collection, indexed } from '@htkv/documents';
import { PlainValues } from '@htkv/documents/internal';
import { encoded, prefixed, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { open } from '@htkv/open';
import { describe, expect, onTestFinished, test } from 'vitest';

/** Keys of an application that resemble those of the library. */
const OWN_KEYS = [
  'a',
  'auth/attempts/ada',
  'collections/shoes',
  'collections/users/d/1',
  'locks/door',
  'page#/catalog',
  'page/1',
  'queues/shop/data/1',
  'z/locks/1',
];
const CACHED = '{"value":1,"expires":9000000000000}';

function closedLater<Resource extends AsyncDisposable>(resource: Resource): Resource {
  onTestFinished(async () => resource[Symbol.asyncDispose]());
  return resource;
}

async function keysOf(store: KvStore): Promise<string[]> {
  return (await store.keys().toArray()).map((key) => String.fromCharCode(...key));
}

/** Writes each kind of data, also in a view, and resolves with all keys. */
async function fill(root: KvStore): Promise<string[]> {
  for (const store of [root, prefixed(root, Uint8Array.of(0x74, 0xff))]) {
    const users = await collection(store, 'users', { indexes: { name: (name: string) => name } });
    for (const key of ['ada', 1, 2n, new Date(3), [null, true]]) await users.put('Ada', { key } as never);
    await new PlainValues(store).put('theme', 'dark');
    const notes = encoded(prefixed(store, 'note/'), { key: 'text', value: 'text' });
    await (await indexed(notes, { text: { of: (text: string) => [text] } })).put('1', 'Hello');
    const mails = openQueue(store, 'mails');
    await mails.add(1);
    await mails.add(2, { id: 'named', delay: 600_000 });
    closedLater(await acquireLock(store, 'leader', { ttl: 600_000 }));
    const others = [
      'queues/mails/dead/old',
      `locks/.waiting/6:leader/${'1'.repeat(16)}`,
      'auth/secret',
      'auth/user/usr-1',
    ];
    await store.putMany(others.map((key) => [key, '']));
  }
  await root.put('locks/of-curl', 'host', { ttl: 600_000 });
  return keysOf(root);
}

const CLEARS: Readonly<Record<string, (store: KvStore) => Promise<void>>> = {
  Keyv: (store) => new HtkvKeyv(store).clear(),
  unstorage: (store) => htkvDriver({ store }).clear(),
  Level: (store) => new HtkvLevel(store).clear({ reverse: true }),
};

describe.for(['an engine', 'open()'])('on %s', (kind) => {
  const openStore = async (): Promise<KvStore> => {
    const config = { memoryBudget: 2 ** 22, ballastBytes: 0, durability: 'memory' } as const;
    return kind === 'open()'
      ? closedLater(await open(':memory:')).store
      : closedLater(await SingleNodeEngine.open({ ...config, dataDir: freshDirectory() }));
  };
  /** In a store with users, `auth/attempts/` is reserved. */
  const ownKeys = OWN_KEYS.filter((key) => !key.startsWith('auth/'));

  test.for(Object.keys(CLEARS))('%s deletes only its own keys', async (name) => {
    const [store, clear] = [await openStore(), CLEARS[name]!];
    await store.putMany(OWN_KEYS.map((key) => [key, CACHED, { ttl: 600_000 }]));
    await clear(store);
    expect(await keysOf(store)).toEqual([]);

    const kept = await fill(store);
    await store.putMany(ownKeys.map((key) => [key, CACHED]));
    for (const prefix of ['c', 'collections/users/d/', 'queues/mails/data/', 'locks/'])
      await clear(prefixed(store, Buffer.from(prefix)));
    await clear(store);
    expect(await keysOf(store)).toEqual(kept);
  });

  test('Keyv and unstorage list only their own keys', async () => {
    const store = await openStore();
    await fill(store);
    await store.putMany(ownKeys.map((key) => [key, CACHED]));
    expect(await htkvDriver({ store }).getKeys()).toEqual(ownKeys);
    const listed: string[] = [];
    for await (const [key] of new HtkvKeyv(store).iterator()) listed.push(key);
    expect(listed).toEqual(ownKeys);
  });

  test("Level's ranges, limits and snapshots apply to its own keys, also binary ones", async () => {
    const store = await openStore();
    const kept = await fill(store);
    const level = new HtkvLevel<Uint8Array | string>(store, { keyEncoding: 'view' });
    const binary = [Uint8Array.of(0), Uint8Array.of(0xff, 0xff)];
    await level.batch([...binary, 'b', 'd', 'r'].map((key) => ({ type: 'put', key, value: '' })));
    await level.clear({ gt: 'b', lt: 'r', reverse: true, limit: 0 });
    await level.clear({ gt: 'b', limit: 1 });
    expect(await level.hasMany(['b', 'd', 'r'])).toEqual([true, false, true]);
    await using snapshot = kind === 'an engine' ? level.snapshot() : undefined;
    await level.clear({ snapshot });
    expect(await keysOf(store)).toEqual(kept);
  });
});
