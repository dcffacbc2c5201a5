/**
 * An indexed write resolved with `conflict` when a key that it had read was created before its commit and deleted after it. Proves
 * that only the caller's own conditions refuse a write: with such a rival, each commit has the result that it has without indexes.
 */
import {
  BaseStore,
  encoded,
  prefixed,
  type Commit,
  type CommitOptions,
  type EncodedCommand,
  type KvStore,
  type RangeOptions,
  type BytesLike,
  type SingleInput,
} from '@htkv/store';
import { indexed } from '@htkv/documents';
import { expect, test } from 'vitest';

import { trialEngine } from '../trial-engine.ts';

/** An engine as a client sees it: others write between its calls. */
class RemoteStore extends BaseStore {
  readonly engine = trialEngine();
  readonly supports = { ...this.engine.supports, synchronous: false };
  /** Runs each commit that depends on the catalog, which is each attempt to write documents. */
  aroundAttempt = (attempt: () => Promise<Commit>): Promise<Commit> => attempt();

  async getEntry(key: BytesLike) {
    return this.engine.getEntry(key);
  }

  fullEntries(range?: RangeOptions) {
    return this.engine.fullEntries(range);
  }

  watch() {
    return this.engine.watch();
  }

  commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    const commit = (): Promise<Commit> => this.engine.commit(commands, options);
    const isAttempt = options.conditions?.some(({ key }) => Buffer.from(key).includes('catalog'));
    return isAttempt === true ? this.aroundAttempt(commit) : commit();
  }

  async close(): Promise<void> {}
}

const plainIn = (store: KvStore, prefix = 'job/') =>
  encoded(prefixed(store, prefix), { key: 'text', value: 'text' });
const indexedIn = (store: KvStore) =>
  indexed(plainIn(store), { name: { of: (name) => [name], unique: true } });
const set = (key: string, more = {}): EncodedCommand<string, string> => ({
  type: 'set',
  key,
  value: key.toUpperCase(),
  ...more,
});

/** For the next `count` attempts, a document exists only while the attempt is decided. */
async function addRival(store: RemoteStore, key: string, name: string, count: number): Promise<void> {
  const rival = await indexedIn(store.engine);
  let left = count;
  store.aroundAttempt = async (attempt) => {
    if (left-- <= 0) return attempt();
    await rival.put(key, name);
    const commit = await attempt();
    await rival.delete(key);
    return commit;
  };
}

const COMMANDS: EncodedCommand<string, string>[][] = [
  [],
  [set('a')],
  [set('b'), set('a')],
  [
    { type: 'delete', key: 'old' },
    { type: 'delete', key: 'a' },
  ],
  [set('a', { ifAbsent: true })],
  [set('a', { ifPresent: true })],
  [set('old', { ifPresent: true, value: 'A' })],
  [set('old', { ifVersion: 2 ** 40 })],
  [set('old', { ifAbsent: true }), set('a')],
  [set('old', { ifAbsent: true }), set('a', { ifAbsent: true })],
];
const OPTIONS = [
  {},
  { atomic: 'allOrNothing' },
  { conditions: [{ key: 'absent', version: undefined }] },
  { conditions: [{ key: 'old', version: undefined }] },
] as const;

test.each([
  ['document', 'a', 'other'],
  ['unique term', 'other', 'A'],
])('a rival that takes the same %s for a moment changes no result', async (_, key, name) => {
  const store = new RemoteStore();
  const [jobs, direct, model] = [
    await indexedIn(store),
    await indexedIn(store.engine),
    plainIn(store.engine, 'model/'),
  ];
  for (const commands of COMMANDS) {
    for (const options of OPTIONS) {
      for (const each of [direct, model]) {
        await each.clear();
        await each.put('old', 'before');
      }
      await addRival(store, key, name, 3);
      const { applied, outcomes, existed } = await model.commit(commands, options);
      expect(await jobs.commit(commands, options), JSON.stringify([commands, options])).toMatchObject({
        applied,
        outcomes,
        existed,
      });
      const documents = await model.entries().toArray();
      expect(await jobs.entries().toArray()).toEqual(documents);
      expect(new Map(await jobs.by.name.entries().toArray())).toEqual(new Map(documents));
      expect(store.engine.count({ prefix: 'job#/' })).toBe(1 + documents.length);
    }
  }
});

test('a write that never gets through rejects', async () => {
  const store = new RemoteStore();
  const jobs = await indexedIn(store);
  await addRival(store, 'a', 'other', Infinity);
  await expect(jobs.put('a', 'A')).rejects.toMatchObject({ code: 'ENGINE_CONFLICT' });
});

test('on an engine, a later call does not turn a refusal into a write', async () => {
  const jobs = await indexedIn(trialEngine());
  await jobs.put('a', 'A');
  const results = await Promise.all([
    jobs.put('a', 'again', { ifAbsent: true }),
    jobs.commit([set('b')], { conditions: [{ key: 'a', version: undefined }] }),
    jobs.delete('a'),
  ]);
  expect(results).toMatchObject(['conflict', { applied: false }, 'removed']);
  expect(await jobs.count()).toBe(0);
});
