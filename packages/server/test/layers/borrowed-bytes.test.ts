/**
 * Proves that every kind of store borrows its arguments only until a call returns. Each call is made with buffers, arrays and
 * objects that are destroyed before its promise is awaited, and must give what it gives on an engine with intact arguments.
 * The types of the tables require a row for each method.
 */
import { runInNewContext } from 'node:vm';

import { acquireLock } from '@htkv/coordination';
import { indexed } from '@htkv/documents';
import { encoded, prefixed, SingleNodeEngine } from '@htkv/engine';
import type { EncodedStore, KvStore, StoreTransaction } from '@htkv/engine';
import { StorageManager, type BatchResult, type Namespace } from '@htkv/namespaces';
import { ShardedStore } from '@htkv/sharding';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, onTestFinished, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { openTwo } from './kinds-of-store.ts';

/** Calls `call` with `given`, and destroys those arguments when it has returned. */
type Lend = <const Given extends unknown[], Result>(
  call: (...given: Given) => Result,
  ...given: Given
) => Result;
/** The methods of `target` go through `lend`; those of `plain`, the same object, do not. */
type Row<Target> = (target: Target, lend: Lend, plain: Target) => unknown;
type Table<Target, Exempt extends keyof Target = never> = Record<
  Exclude<keyof Target & string, Exempt>,
  Row<Target>
>;
type Rows<Target> = Readonly<Record<string, Row<Target>>>;
/** What the rows call, and the store that has its entries. */
type Subject<Target> = readonly [target: Target, store: KvStore];
type Results = Record<string, string>;
type BytesView = EncodedStore<KvStore, Uint8Array, Uint8Array, Uint8Array, Uint8Array>;

const ENGINE = { memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0, durability: 'memory' } as const;
const FAR_FUTURE = 2 ** 50;

const b = (text: string): Buffer => Buffer.from(text);
const quick = (): { durability: 'memory' } => ({ durability: 'memory' });
const set = (key: string) => ({ type: 'set', key: b(key), value: b('set') }) as const;
const range = () => ({ gte: b('a'), lt: b('d'), limit: 2, reverse: true });
const keysOf = (pairs: readonly (readonly [Uint8Array, unknown])[]): Uint8Array[] =>
  pairs.map(([key]) => key);

/** Overwrites buffers with `z`, empties arrays, and makes each property of an object throw. */
function destroy(lent: unknown): void {
  if (typeof lent !== 'object' || lent === null) return;
  if (ArrayBuffer.isView(lent)) return void (lent as Uint8Array).fill(0x7a);
  Object.values(lent).forEach(destroy);
  if (Array.isArray(lent)) return void lent.splice(0);
  for (const name of Object.keys(lent)) {
    Object.defineProperty(lent, name, { get: () => expect.unreachable(`${name} was read after the call`) });
  }
}

const lendAndKeep: Lend = (call, ...given) => call(...given);
const lendAndDestroy: Lend = (call, ...given) => {
  const result = call(...given);
  given.forEach(destroy);
  return result;
};

/** `target` with the arguments of its methods lent by `lend`. */
function lending<Target extends object>(target: Target, lend: Lend): Target {
  return new Proxy(target, {
    get(_, name) {
      const member: unknown = Reflect.get(target, name);
      return typeof member === 'function'
        ? (...given: unknown[]) => lend(member.bind(target), ...given)
        : member;
    },
  });
}

const IN_TRANSACTION: Table<StoreTransaction, 'attempt'> = {
  get: (transaction) => transaction.get(b('a')),
  getEntry: async (transaction) => (await transaction.getEntry(b('a')))?.value,
  has: (transaction) => transaction.has(b('absent')),
  entries: (transaction) => transaction.entries(range()).toArray(),
  put: (transaction) => transaction.put(b('t'), b('put'), { expiresAt: FAR_FUTURE }),
  delete: (transaction) => transaction.delete(b('f')),
};

/** The calls that an encoded view has too. */
const COMMON = {
  put: (store) => store.put(b('a'), b('1'), { ifAbsent: true, expiresAt: FAR_FUTURE }),
  putMany: (store) =>
    store.putMany(
      'bcdefg'.split('').map((key) => [b(key), b('2'), { expiresAt: FAR_FUTURE }]),
      quick(),
    ),
  get: (store) => store.get(b('a')),
  getEntry: async (store) => (await store.getEntry(b('a')))?.value,
  has: (store) => store.has(b('absent')),
  getMany: (store) => store.getMany([b('a'), b('b')]),
  hasMany: (store) => store.hasMany([b('a'), b('absent')]),
  count: (store) => store.count(range()),
  keys: (store) => store.keys(range()).toArray(),
  values: (store) => store.values(range()).toArray(),
  entries: (store) => store.entries(range()).toArray(),
  fullEntries: async (store) => keysOf(await store.fullEntries(range()).toArray()),
  delete: (store) => store.delete(b('b'), { ifPresent: true }),
  update: (store) => store.update(b('z'), () => b('updated'), { expiresAt: FAR_FUTURE }),
  consume: async (store) => (await store.consume(b('d'), quick())) !== undefined,
  clear: (store) => store.clear({ prefix: b('e') }, quick()),
  commit: async (store) =>
    (await store.commit([set('h'), set('i')], { conditions: [{ key: b('y') }] })).outcomes,
  transaction: (store, lend) =>
    store.transaction(async (transaction) => {
      const results = [];
      for (const row of Object.values(IN_TRANSACTION))
        results.push(await row(lending(transaction, lend), lend, transaction));
      return results;
    }, quick()),
  watch: async (store) => {
    await using changes = store.watch({ prefix: b('w') });
    await store.putMany([
      ['zw', '8'],
      ['w', '8'],
    ]);
    return (await changes.next()).value?.key;
  },
} satisfies Rows<KvStore>;

const CALLS: Table<KvStore, 'supports' | 'system' | 'close'> & Rows<KvStore> = {
  ...COMMON,
  versions: async (store) => keysOf(await store.versions(range()).toArray()),
  increment: (store) => store.increment(b('a'), 2, quick()),
  submit: (store) =>
    store.submit({ type: 'batch', commands: [set('j')], conditions: [{ key: b('y') }] }, quick()),
  submitBatch: (store) => store.submitBatch([set('k')], quick()),
  // An engine returns the array that it was given, so only the stored value is compared.
  'update with a value': async (store) => void (await store.update(b('c'), b('value'), quick())),
  'commit with a range': async (store) =>
    (await store.commit([set('l')], { ranges: [{ prefix: b('y'), versions: [] }] })).applied,
  'submit of another realm': (store) =>
    store.submit(runInNewContext(`({ type: 'set', key: Uint8Array.of(0x6d), value: Uint8Array.of(0x31) })`)),
  'commit of a lock': async (_, lend, store) => {
    await using lock = await lend((options) => acquireLock(store, 'lock', options), { value: 'holder' });
    return (await lending(lock, lend).commit([set('n')], { conditions: [{ key: b('y') }] })).outcomes;
  },
};

const ENCODED_CALLS: Table<BytesView, 'store' | 'codec' | 'snapshot' | 'in'> & Rows<BytesView> = {
  ...(COMMON as unknown as Record<keyof typeof COMMON, Row<BytesView>>),
  consumeFirst: (view) => view.consumeFirst({ prefix: b('g') }, quick()),
  'update with an initial value': (view) => view.update(b('u'), (value) => value, { initial: b('initial') }),
};

/** The keys as `Buffer` prints them, and the values. */
async function batch(running: Promise<BatchResult>): Promise<unknown> {
  const { data, errors } = await running;
  return [data?.map(([key, value]) => [key.toString(), value]), errors?.map(({ key }) => key.toString())];
}

type WithoutObjects =
  | 'name'
  | 'store'
  | 'config'
  | 'getConfig'
  | 'stats'
  | 'shardKeyCounts'
  | 'resizeShards'
  | `setMax${'Keys' | 'ValueSize'}`;

const NAMESPACE_CALLS: Table<Namespace, WithoutObjects> = {
  set: (namespace) => namespace.set(b('a'), b('1'), { contentType: 'text/css', expiresAt: FAR_FUTURE }),
  get: (namespace) => namespace.get(b('a')),
  exists: (namespace) => namespace.exists(b('absent')),
  contentTypeOf: (namespace) => namespace.contentTypeOf(b('a')),
  getReceipt: (namespace) => namespace.getReceipt('receipts', b('a')),
  setMultiple: (namespace) =>
    batch(
      namespace.setMultiple(
        'bcde'.split('').map((key) => [b(key), b('2')]),
        'bestEffort',
      ),
    ),
  getMultiple: (namespace) => batch(namespace.getMultiple([b('b'), b('absent')], 'bestEffort')),
  listKeys: (namespace) => namespace.listKeys(range()),
  update: (namespace) => namespace.update(b('e'), b('3')),
  consume: (namespace) => namespace.consume(b('a')),
  delete: (namespace) => namespace.delete(b('b')),
  consumeMultiple: (namespace) => batch(namespace.consumeMultiple([b('c'), b('absent')], 'bestEffort')),
  deleteMultiple: (namespace) => batch(namespace.deleteMultiple([b('d'), b('absent')], 'bestEffort')),
  updateConfig: (namespace) => namespace.updateConfig({ maxKeys: 50 }).then(() => namespace.config.maxKeys),
  watch: async (namespace) => {
    await using changes = namespace.watch({ prefix: b('w') });
    await namespace.setMultiple(
      [
        ['zw', '8'],
        ['w', '8'],
      ],
      'bestEffort',
    );
    return (await changes.next()).value?.key;
  },
};

async function closedLater<Store extends { close(): Promise<void> }>(
  opening: Promise<Store>,
): Promise<Store> {
  const store = await opening;
  onTestFinished(() => store.close());
  return store;
}

const engine = (): Promise<KvStore> =>
  closedLater(SingleNodeEngine.open({ dataDir: freshDirectory(), ...ENGINE }));
const guest = async (): Promise<KvStore> => (await openTwo('a shared store'))[1];
const tier = async (): Promise<KvStore> =>
  closedLater(TieredStore.open(await engine(), { objects: new MemoryObjects(), intervalMs: 0 }));
const shards = async (open: () => Promise<KvStore>): Promise<KvStore> =>
  closedLater(ShardedStore.open([await open(), await open()]));

/** In `store`, or else in two shards of its own. */
async function namespaceOf(store?: KvStore): Promise<Namespace> {
  const options = store === undefined ? { dataDir: freshDirectory(), engine: ENGINE } : { store };
  const storage = await closedLater(StorageManager.open(options));
  return storage.createNamespace('app', { shardCount: store === undefined ? 2 : 1 });
}

const STORES: Readonly<Record<string, () => Promise<KvStore>>> = {
  'an engine': engine,
  'a prefixed view of an engine': async () => prefixed(await engine(), 'p/'),
  'a server': async () => (await openTwo('a server'))[0],
  'a cluster': async () => (await openTwo('a cluster'))[0],
  'the owner of a shared store': async () => (await openTwo('a shared store'))[0],
  'a guest of a shared store': guest,
  'the system keys of a guest': async () => (await guest()).system('test'),
  'shards of engines': () => shards(engine),
  'shards of guests': () => shards(guest),
  'the system keys of shards of guests': async () => (await shards(guest)).system('test'),
  'a namespace of two shards': async () => (await namespaceOf()).store,
  'a namespace in a guest': async () => (await namespaceOf(await guest())).store,
  'a cold tier': tier,
};

/** The result of each row as JSON, and the entries of `store` after the last one. */
async function resultsOf<Target extends object>(
  rows: Rows<Target>,
  [target, store]: Subject<Target>,
  lend: Lend,
): Promise<Results> {
  const results: Results = {};
  function shown(this: Record<string, unknown>, name: string, value: unknown): unknown {
    const given = this[name];
    return given instanceof Uint8Array ? new TextDecoder().decode(given) : value;
  }
  await store.put('z', '9');
  for (const [name, row] of Object.entries(rows)) {
    // Shards make other calls wait for a read of several keys.
    const reading = store instanceof ShardedStore ? store.hasMany(['x', 'y']) : undefined;
    const call = async (): Promise<unknown> => row(lending(target, lend), lend, target);
    results[name] = JSON.stringify([await call().catch(String)], shown);
    await reading;
  }
  for await (const [key, { value, expiresAt }] of store.fullEntries())
    results[`the key ${Buffer.from(key).toString()}`] = JSON.stringify([value, expiresAt], shown);
  return results;
}

/** A check that a subject gives the results of the model, which is run once and with intact arguments. */
function checkAgainst<Target extends object>(
  openModel: () => Promise<Subject<Target>>,
  rows: Rows<Target>,
): (subject: Subject<Target>) => Promise<void> {
  let expected: Results | undefined;
  return async (subject) => {
    expected ??= await resultsOf(rows, await openModel(), lendAndKeep);
    expect(JSON.stringify(expected)).not.toContain('Error');
    expect(await resultsOf(rows, subject, lendAndDestroy)).toEqual(expected);
  };
}

const ofStore = (store: KvStore): Subject<KvStore> => [store, store];
const ofView = (store: KvStore): Subject<BytesView> => [encoded(store, {}), store];
const ofNamespace = (namespace: Namespace): Subject<Namespace> => [namespace, namespace.store];

const { watch: _watch, ...UNWATCHED_CALLS } = CALLS;
const checkStore = checkAgainst(async () => ofStore(await engine()), CALLS);
const checkUnwatched = checkAgainst<KvStore>(async () => ofStore(await engine()), UNWATCHED_CALLS);
const checkView = checkAgainst(async () => ofView(await engine()), ENCODED_CALLS);
const checkNamespace = checkAgainst(
  async () => ofNamespace(await namespaceOf(await engine())),
  NAMESPACE_CALLS,
);

test.for(Object.entries(STORES))('%s takes its arguments as they are at the call', async ([, open]) => {
  const store = await open();
  await (store.supports.watch ? checkStore : checkUnwatched)(ofStore(store));
});

test.for(Object.entries({ 'an engine': engine, 'a guest': guest }))(
  'an encoded view of %s does so, with and without indexes',
  async ([, open]) => {
    const store = await open();
    await checkView(ofView(prefixed(store, 'plain/')));
    const [view, part] = ofView(prefixed(store, 'indexed/'));
    const documents = await indexed(view, { value: { of: (value) => [value] } });
    await documents.ready();
    await checkView([documents, part]);
    const byValue = lending(documents.by.value, lendAndDestroy);
    expect(await byValue.keys({ prefix: [b('initial')] }).toArray()).toEqual([Uint8Array.of(0x75)]);
    expect(await byValue.get([b('initial')])).toBeDefined();
  },
);

const NAMESPACES: Readonly<Record<string, () => Promise<Namespace>>> = {
  'shards of its own': () => namespaceOf(),
  'a guest': async () => namespaceOf(await guest()),
  'a cold tier': async () => namespaceOf(await tier()),
};

test.for(Object.entries(NAMESPACES))('a namespace in %s does so', async ([, open]) => {
  await checkNamespace(ofNamespace(await open()));
});

test('a read over HTTP that takes several requests does so', async () => {
  const [store] = await openTwo('a server');
  await store.put('z', '9');
  const found = await lending(store, lendAndDestroy).hasMany([...Array<string>(1000).fill('a'), b('y')]);
  expect(found).not.toContain(true);
});

test('a snapshot of shards does so', async () => {
  const store = (await shards(engine)) as ShardedStore;
  await store.putMany('abcd'.split('').map((key) => [key, key]));
  using snapshot = store.snapshot();
  expect(lending(snapshot, lendAndDestroy).keys(range()).toArray()).toEqual(snapshot.keys(range()).toArray());
});
