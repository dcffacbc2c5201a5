/** Proves, in every location, that a transaction commits all that its callback has meant to do, or nothing. */
import { AsyncResource } from 'node:async_hooks';
import { EventEmitter, once } from 'node:events';
import { setImmediate } from 'node:timers/promises';

import { open, type Database, type DatabaseTransaction } from '@htkv/open';
import { errorCode } from '@htkv/store';
import { describe, expect, test } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';

interface Item {
  readonly id: number;
  readonly tag: string;
}

const [BYPASSED, ENDED] = ['ENGINE_TRANSACTION_BYPASSED', 'ENGINE_TRANSACTION_ENDED'];
const ITEM = { id: 1, tag: 'a' };
const codeOf = (call: Promise<unknown>): Promise<unknown> => call.then(() => 'done', errorCode);
const itemsOf = (db: Database, name = 'items') =>
  db.collection(name, { key: (item: Item) => item.id, indexes: { tag: (item) => item.tag } });

async function sceneAt(location: (typeof LOCATIONS)[number]) {
  const [db, other] = await handlesAt(location);
  const items = await itemsOf(db);
  await Promise.all([items.put(ITEM), db.put('key', 1)]);
  const state = (): Promise<unknown> => Promise.resolve(db.store.entries().toArray());
  return { db, other, items, jobs: db.queue('jobs'), state };
}

type Scene = Awaited<ReturnType<typeof sceneAt>>;
type Calls = Readonly<Record<string, (scene: Scene, tx: DatabaseTransaction) => unknown>>;

const BYPASSES: Calls = {
  put: ({ db }) => db.put('key', 2),
  'put of another handle': ({ other }) => other.put('key', 2),
  putMany: ({ db }) => db.putMany([['key', 2]]),
  update: ({ db }) => db.update('key', () => 2),
  delete: ({ db }) => db.delete('key'),
  clear: ({ db }) => db.clear(),
  get: ({ db }) => db.get('key'),
  getEntry: ({ db }) => db.getEntry('key'),
  getMany: ({ db }) => db.getMany(['key']),
  has: ({ db }) => db.has('key'),
  count: ({ db }) => db.count(),
  page: ({ db }) => db.page(),
  entries: ({ db }) => db.entries().toArray(),
  transaction: ({ db }) => db.transaction((tx) => tx.put('key', 2)),
  'a document': ({ items }) => items.add({ id: 2, tag: 'b' }),
  documents: ({ items }) => items.putMany([{ id: 2, tag: 'b' }]),
  reencode: ({ items }) => items.reencode(),
  repair: ({ items }) => items.repair(),
  dropIndex: ({ items }) => items.dropIndex('tag'),
  'a lookup': ({ items }) => items.by.tag.get('a'),
  'an index query': ({ items }) => items.by.tag.values().toArray(),
  'the clear of an index': ({ items }) => items.by.tag.clear({ eq: 'a' }),
  'a job': ({ jobs }) => jobs.add(1),
  cancel: ({ jobs }) => jobs.cancel('id'),
  counts: ({ jobs }) => jobs.counts(),
  'a raw put': ({ db }) => db.store.put('raw', ''),
  'a raw increment': ({ db }) => db.store.increment('raw'),
  'a raw transaction': ({ db }) => db.store.transaction((tx) => tx.put('raw', '')),
  'a put after a wait': ({ db }) => setImmediate().then(() => db.put('key', 2)),
};

/** The first step of a chain that the callback does not await. */
const FIRST_STEPS: Calls = {
  get: (_, tx) => tx.get('key'),
  'an absent document': ({ items }, tx) => items.in(tx).get(7),
  getMany: (_, tx) => tx.getMany(['key', 'other']),
  put: (_, tx) => tx.put('other', 1),
  update: (_, tx) => tx.update('key', () => 3),
  'a document': ({ items }, tx) => items.in(tx).put({ id: 2, tag: 'b' }),
  count: (_, tx) => tx.count(),
  entries: (_, tx) => tx.entries().toArray(),
  'a loop': ({ items }, tx) => items.in(tx).values()[Symbol.asyncIterator]().next(),
  'a lookup': ({ items }, tx) => items.in(tx).by.tag.get('a'),
  'a page of an index': ({ items }, tx) => items.in(tx).by.tag.page(),
  'the clear of an index': ({ items }, tx) => items.in(tx).by.tag.clear({ eq: 'a' }),
  'a job': ({ jobs }, tx) => jobs.in(tx).add(1, { id: 'id' }),
};

describe.for(LOCATIONS)('in %s', (location) => {
  test('a call that bypasses tx is refused, and fails the transaction even if it is caught', async () => {
    const scene = await sceneAt(location);
    const before = await scene.state();
    for (const [name, call] of Object.entries(BYPASSES)) {
      let refusal: unknown;
      const outcome = await codeOf(
        scene.db.transaction(async (tx) => {
          await tx.put('inside', 1);
          refusal = await codeOf((async () => call(scene, tx))());
        }),
      );
      expect([name, refusal, outcome]).toEqual([name, BYPASSED, BYPASSED]);
    }
    expect(await scene.state()).toEqual(before);
  });

  test('a chain that is left running fails the transaction, and a single call does not', async () => {
    const scene = await sceneAt(location);
    const before = await scene.state();
    const helper = async (step: () => unknown): Promise<unknown> => [await step()];
    for (const [name, call] of Object.entries(FIRST_STEPS)) {
      let chain: Promise<unknown> | undefined;
      const outcome = await codeOf(
        scene.db.transaction((tx) => {
          void tx.put('inside', 1);
          chain = codeOf(helper(() => call(scene, tx)).then(() => tx.put('late', 1)));
        }),
      );
      expect([name, outcome, await chain]).toEqual([name, ENDED, ENDED]);
      const direct = scene.db.transaction(async (tx) => {
        await tx.put('inside', 1);
        chain = codeOf(Promise.resolve(call(scene, tx)).then(() => tx.put('late', 1)));
      });
      expect([name, await codeOf(direct)]).toEqual([name, ENDED]);
    }
    expect(await scene.state()).toEqual(before);
    for (const call of Object.values(FIRST_STEPS)) await scene.db.transaction((tx) => void call(scene, tx));
    expect(await scene.db.getMany(['key', 'other'])).toEqual([3, 1]);
  });

  test('a failure that only a chain awaits fails the transaction, unless it is caught', async () => {
    const { db, items } = await sceneAt(location);
    const outcomes: unknown[] = [];
    for (const leave of [
      (added: Promise<unknown>) => codeOf((async () => void (await added))()),
      (added: Promise<unknown>) => added.catch(errorCode),
    ]) {
      const done = db.transaction(async (tx) => {
        await tx.put('inside', 1);
        void leave(items.in(tx).add(ITEM));
      });
      outcomes.push(await codeOf(done), await db.has('inside'));
    }
    expect(outcomes).toEqual(['DOCUMENTS_EXISTS', false, 'done', true]);
  });

  test('a call after the commit rejects', async () => {
    const { db, items, jobs } = await sceneAt(location);
    const [tx, own, queue] = await db.transaction((each) => [each, items.in(each), jobs.in(each)] as const);
    const calls = [
      tx.get('key'),
      tx.put('key', 2),
      tx.delete('key'),
      own.put(ITEM),
      queue.add(1),
      queue.cancel('id'),
    ];
    expect(await Promise.all(calls.map(codeOf))).toEqual(calls.map(() => ENDED));
  });

  test('tx.outside, other requests, other databases and later work are not refused', async () => {
    const { db, items, jobs } = await sceneAt(location);
    await using memory = await open(':memory:');
    const events = new EventEmitter();
    let later: Promise<unknown> | undefined;
    const request = once(events, 'paused').then(() => db.put('request', 1));
    // As a limiter does that keeps the context of each caller.
    const limited = AsyncResource.bind(() => items.put({ id: 2, tag: 'b' }));
    const failed = db.transaction(async (tx) => {
      await tx.put('inside', 1);
      events.emit('paused');
      await Promise.all([request, limited(), memory.put('other', 1)]);
      await tx.outside(() => setImmediate().then(() => jobs.add(1)));
      await memory.transaction(async (inner) => inner.outside(() => tx.outside(() => db.put('nested', 1))));
      later = once(events, 'ended').then(() => db.put('later', 1));
      throw new Error('rolled back');
    });
    await expect(failed).rejects.toThrow('rolled back');
    events.emit('ended');
    await later;
    expect([await db.keys().toArray(), await items.count(), (await jobs.counts()).waiting]).toEqual([
      ['key', 'later', 'nested', 'request'],
      2,
      1,
    ]);
  });

  test('a callback may open a collection, await its indexes, and hold a lock', async () => {
    const { db } = await sceneAt(location);
    await (await db.collection('plain', { key: (item: Item) => item.id })).put(ITEM);
    const found = await db.transaction(async (tx) => {
      await using _ = await db.lock('lock');
      const items = await itemsOf(db, 'plain');
      await items.ready();
      await items.in(tx).put({ id: 2, tag: 'a' });
      return items.in(tx).by.tag.count();
    });
    expect(found).toBe(2);
  });

  test("a listener that runs in a transaction's context is refused, and not joined", async () => {
    const { db } = await sceneAt(location);
    const events = new EventEmitter();
    let outcome: Promise<unknown> | undefined;
    events.on('sold', () => void (outcome = codeOf(db.put('listener', 1))));
    await expect(db.transaction(() => events.emit('sold'))).rejects.toThrow('tx.outside');
    expect([await outcome, await db.has('listener')]).toEqual([BYPASSED, false]);
  });
});
