/** Proves that a namespace gives the results of a map with limits whether or not its engine is in this thread, and that it uses one that is. */
import { forSeeds, numberOf } from '@htkv/development/trials';
import { until } from '@htkv/development/real-time';
import { errorCode, prefixed, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { localStoreOf } from '@htkv/engine/internal';
import { StorageManager, type Namespace } from '@htkv/namespaces';
import { open } from '@htkv/open';
import { openShared } from '@htkv/shared-store';
import { backendOf, type LocalStore } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';

const ENGINE = { memoryBudget: 2 ** 22, workerThreads: 0, ballastBytes: 0, durability: 'memory' } as const;

async function kept<Item extends { close(): Promise<void> }>(opening: Item | Promise<Item>): Promise<Item> {
  const item = await opening;
  onTestFinished(() => item.close());
  return item;
}

const engineOf = () => kept(SingleNodeEngine.open({ ...ENGINE, dataDir: freshDirectory() }));
const over = (...stores: KvStore[]) =>
  Promise.all(stores.map((store) => kept(StorageManager.open({ store }))));
const twice = (store: KvStore) => over(store, store);

async function spyOnLocalCommits() {
  const spy = vi.spyOn(Object.getPrototypeOf(localStoreOf(await engineOf())) as LocalStore, 'commitBatch');
  onTestFinished(() => spy.mockRestore());
  return spy;
}

/** Storages with the same namespaces, and the number of shards of one. */
const KINDS: [name: string, create: () => Promise<StorageManager[]>, shardCount?: number][] = [
  ['an engine', async () => twice(await engineOf())],
  ['a view of an engine', async () => twice(prefixed(await engineOf(), 'view/'))],
  ['a database in memory', async () => twice((await kept(open(':memory:'))).store)],
  ['a database in a directory', async () => twice((await kept(open(freshDirectory(), ENGINE))).store)],
  [
    'an owner and its guest',
    async () => {
      const options = { ...ENGINE, dataDir: freshDirectory() };
      return over(await kept(openShared(options)), await kept(openShared(options)));
    },
  ],
  ['one shard', async () => [await kept(StorageManager.open({ dataDir: freshDirectory(), engine: ENGINE }))]],
  ['three shards', async () => [await kept(StorageManager.open({ engine: { memoryBudget: 2 ** 22 } }))], 3],
];

/** Starts a write that a map with these limits would answer in the same way. */
function step(
  app: Namespace,
  model: Map<string, number>,
  limits: Namespace['config'],
  below: (end: number) => number,
) {
  const [key, other, size, kind] = [`k${below(8)}`, `l${below(2)}`, below(10), below(7)];
  const [value, before] = ['v'.repeat(size), model.get(key)];
  const add = (keys: string[], result: unknown): unknown => {
    const after = new Map(model);
    for (const each of keys) {
      after.set(each, size);
      if (after.size > (limits.maxKeys || 99) || totalOf(after) > (limits.maxTotalSize ?? 999))
        return 'NAMESPACES_FULL';
    }
    for (const each of keys) model.set(each, size);
    return result;
  };
  const lengthOf = (bytes: Uint8Array | undefined): unknown => bytes?.length;
  const calls: (() => [Promise<unknown>, unknown])[] = [
    () => [app.set(key, value).then(lengthOf), add([key], before)],
    () => [app.set(key, value, { ttl: 1e9, contentType: 'a/b' }).then(lengthOf), add([key], before)],
    () => [
      app.update(key, value).then(lengthOf),
      before === undefined ? 'NAMESPACES_KEY_ABSENT' : add([key], before),
    ],
    () => [app.delete(key), model.delete(key)],
    () => [app.store.put(key, value), add([key], 'applied')],
    () => [
      app.deleteMultiple([key, other], 'bestEffort').then(({ data }) => data?.length ?? 0),
      Number(model.delete(key)) + Number(model.delete(other)),
    ],
    () => [
      app
        .setMultiple(
          [
            [key, value],
            [other, value],
          ],
          'allOrNothing',
        )
        .then(({ isSuccess }) => isSuccess || 'NAMESPACES_FULL'),
      add([key, other], true),
    ],
  ];
  const [result, expected] = calls[kind]!();
  return { result: result.catch(errorCode), expected };
}

function totalOf(model: ReadonlyMap<string, number>): number {
  return [...model.values()].reduce((sum, size) => sum + size, 0);
}

test.for(KINDS)('over %s, writes of all storages follow a map', async ([name, create, shardCount = 1]) => {
  const storages = await create();
  const commits = await spyOnLocalCommits();
  let count = 0;
  await forSeeds(`local namespaces over ${name}`, 4, async (seed) => {
    let draws = 0;
    const below = (end: number): number => numberOf(`${seed} ${(draws += 1)}`) % end;
    const own = `app ${(count += 1)}`;
    const limits = count % 2 === 1 ? { maxKeys: 5, maxTotalSize: 24 } : {};
    const { config } = await storages[0]!.createNamespace(own, { ...limits, shardCount });
    await until(() => storages.every((storage) => storage.listNamespaces().includes(own)));
    const model = new Map<string, number>();
    for (let round = 0; round < 100; round += 1) {
      const app = storages[below(3) % storages.length]!.namespace(own);
      const steps = Array.from({ length: Math.max(1, below(8) - 3) }, () => step(app, model, config, below));
      expect(await Promise.all(steps.map(({ result }) => result))).toEqual(
        steps.map(({ expected }) => expected),
      );
      if (round % 10 < 9) continue;
      expect(await app.stats()).toEqual({ keyCount: model.size, totalSize: totalOf(model) });
      expect((await app.listKeys()).map((key) => Buffer.from(key).toString())).toEqual(
        [...model.keys()].sort(),
      );
    }
  });
  expect(commits).toHaveBeenCalled();
});

test.for(KINDS)(
  'over %s, a watch continues from the position of a commit',
  async ([, create, shardCount = 1]) => {
    const app = await (await create())[0]!.createNamespace('app', { shardCount });
    await app.set('a', '1');
    const { sequence } = await app.store.commit([{ type: 'set', key: 'b', value: '2' }]);
    await using watch = app.watch({ since: sequence });
    await app.set('c', '3');
    expect(Buffer.from((await watch.next()).value!.key).toString()).toBe('c');
    const before = (await app.set('c', 'v'.repeat(100)).then(() => app.set('c', '')))!;
    expect(before.buffer.byteLength).toBe(100);
  },
);

test('a handle that is read-only or closed makes no local commit, nor does a write of a reserved key', async () => {
  const directory = freshDirectory();
  const db = await kept(open(directory, ENGINE));
  const viewOf = ({ store }: typeof db): KvStore => prefixed(store, 'view/');
  const app = await (await over(viewOf(db)))[0]!.createNamespace('app');
  const [reader, closed] = [await kept(open(directory, { readOnly: true })), await open(directory)];
  const [ofReader, ofClosed] = await over(viewOf(reader), viewOf(closed));
  const commits = await spyOnLocalCommits();
  await expect(ofReader!.namespace('app').set('k', 'v')).rejects.toMatchObject({ code: 'STORAGE_READ_ONLY' });
  await closed.close();
  await Promise.allSettled([ofClosed!.namespace('app').delete('k')]);
  const table = backendOf(db.store).local()!.reservations!;
  const terms = { durationMs: 60_000, within: [] };
  const everything = { commands: [], ranges: [{}, { system: true }] } as const;
  await table.reserve({ id: 'all', used: everything, ...terms });
  const held = app.set('k', 'v');
  await until(() => table.hasHeldWrites);
  table.release('all');
  await held;
  expect(commits).not.toHaveBeenCalled();
  expect(await app.stats()).toEqual({ keyCount: 1, totalSize: 1 });

  const unrelated = { commands: [], conditions: [{ key: Uint8Array.of(1) }] };
  await table.reserve({ id: 'one', used: unrelated, ...terms });
  await app.set('k', 'w');
  table.release('one');
  expect(commits).toHaveBeenCalledOnce();
});
