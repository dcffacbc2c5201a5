/** A read of two steps reports nothing as absent that exists all the time, although a writer comes between any two of its requests. */
import { HttpStore } from '@htkv/client';
import { openQueue } from '@htkv/coordination';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { collection } from '@htkv/documents';
import type { KvStore } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { open } from '@htkv/open';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

import { servedPair } from '../cluster/served-cluster.ts';
import { request } from '../request.ts';
import { served, type Served } from '../served.ts';

interface Plan {
  readonly id: number;
  readonly user: string;
  readonly isCurrent: boolean;
}

const CONFIG = { memoryBudget: 2 ** 22, ballastBytes: 0, durability: 'memory' } as const;
const USERS = ['ada', 'bob', 'eve'];
const termOf = ({ user, isCurrent }: Plan): string | undefined => (isCurrent ? user : undefined);

function plansOf(store: KvStore) {
  return collection(store, 'plans', {
    key: ({ id }: Plan) => id,
    indexes: { unique: { of: termOf, unique: true }, plain: { of: termOf } },
  });
}

/** How the next current plan is chosen, and what becomes of the last. */
const MOVES = {
  'to a later key': { idAt: (step: number) => step, deletes: false },
  'to an earlier key, deleting the last': { idAt: (step: number) => -step, deletes: true },
  'back and forth': { idAt: (step: number) => step % 2, deletes: false },
};

async function moverOf(store: KvStore, how: keyof typeof MOVES): Promise<() => Promise<void>> {
  const plans = await plansOf(store);
  const { idAt, deletes } = MOVES[how];
  let steps = 0;
  let moved = Promise.resolve();
  const move = (): Promise<void> => (moved = moved.then(moveNow));
  const moveNow = (): Promise<void> => {
    const step = (steps += 1);
    return plans.transaction(async (tx) => {
      for (const [at, user] of USERS.entries()) {
        const last = { id: 10 * idAt(step - 1) + at, user, isCurrent: false };
        await (deletes ? tx.delete(last.id) : tx.put(last));
        await tx.put({ id: 10 * idAt(step) + at, user, isCurrent: true });
      }
    });
  };
  await move();
  return move;
}

async function server(): Promise<Served> {
  const running = await served({}, CONFIG);
  onTestFinished(async () => running[Symbol.asyncDispose]());
  return running;
}

/** A client that awaits `before` ahead of each request. */
function clientOf(url: string, before: (url: string) => Promise<Response | void>): HttpStore {
  const store = new HttpStore(url, {
    fetch: async (to, init) => (await before(to as string)) ?? fetch(to, init),
  });
  onTestFinished(() => store.close());
  return store;
}

/** Moves the terms in each turn of the event loop, until the result is called. */
function keepMoving(move: () => Promise<void>): () => Promise<void> {
  const stop = new AbortController();
  const moving = (async () => {
    while (!stop.signal.aborted) await move().then(() => new Promise(setImmediate));
  })();
  return () => {
    stop.abort();
    return moving;
  };
}

async function expectAllFound({ by }: Awaited<ReturnType<typeof plansOf>>): Promise<void> {
  const looped = async (plans: AsyncIterable<Plan>, count: number): Promise<Plan[]> => {
    const found: Plan[] = [];
    for await (const plan of plans) if (found.push(plan) === count) break;
    return found;
  };
  const reads: [string[], () => Promise<(Plan | undefined)[]>][] = [
    [['bob'], async () => [await by.unique.get('bob')]],
    [['bob'], async () => [await by.plain.get('bob')]],
    [['bob'], async () => (await by.plain.page({ eq: 'bob' })).items],
    [USERS, async () => (await by.unique.page()).items],
    [['eve', 'bob'], () => by.unique.values({ reverse: true, limit: 2 }).toArray()],
    [['bob', 'eve'], () => by.unique.values({ offset: 1 }).toArray()],

    [['bob'], () => looped(by.plain.values({ eq: 'bob', reverse: true }), 1)],
    [USERS, () => looped(by.unique.values(), 3)],
  ];
  for (const [users, read] of reads) {
    expect((await read()).map((plan) => plan && termOf(plan))).toEqual(users);
  }
}

describe.for(Object.keys(MOVES) as (keyof typeof MOVES)[])('a term that moves %s', (how) => {
  test('is found over HTTP', async () => {
    const { url, engine } = await server();
    const move = await moverOf(engine, how);
    await expectAllFound(await plansOf(clientOf(url, move)));
  });

  test('is found behind a proxy that does not know the route for links', async () => {
    const { url, engine } = await server();
    const move = await moverOf(engine, how);
    const client = clientOf(url, (to) => (to.endsWith('/read/links') ? fetch(`${url}/unknown`) : move()));
    await expectAllFound(await plansOf(client));
  });

  test('is found by a guest', async () => {
    const directory = freshDirectory();
    await using owner = await open(directory, CONFIG);
    await using guest = await open(directory, { ...CONFIG, guestCacheBytes: 0 });
    const move = await moverOf(owner.store, how);
    const plans = await plansOf(guest.store);
    const stop = keepMoving(move);
    try {
      await expectAllFound(plans);
    } finally {
      await stop();
    }
  });
});

test('a node of a cluster finds a term that moves at each barrier', async () => {
  const { a, b } = await servedPair();
  const move = await moverOf(a.cluster, 'to a later key');
  const plans = await plansOf(b.cluster);
  const getEntry = b.cluster.getEntry.bind(b.cluster);
  vi.spyOn(b.cluster, 'getEntry').mockImplementation((key) => move().then(() => getEntry(key)));
  expect(await plans.by.unique.get('ada')).toMatchObject({ user: 'ada' });
  await expectAllFound(await plansOf(clientOf(b.url, move)));
});

test('a stale entry is absent', async () => {
  const { engine } = await server();
  await moverOf(engine, 'to a later key');
  const plans = await plansOf(new DistantStore(engine));
  await plans.by.unique.get('ada');
  await engine.clear({ prefix: 'collections/plans/d/' });
  expect([await plans.by.unique.get('ada'), await plans.by.plain.get('ada')]).toEqual([undefined, undefined]);
  expect((await plans.by.unique.page()).items).toEqual([]);
});

test('a value that is replaced while it is read keeps a media type', async () => {
  const { url, engine } = await server();
  const put = (body: string): Promise<unknown> =>
    fetch(`${url}/values/page`, { method: 'PUT', body, headers: { 'content-type': `text/${body}` } });
  const durable = engine.durable.bind(engine);
  const replaceAtNextRead = (body: string): void =>
    void vi
      .spyOn(engine, 'durable')
      .mockImplementationOnce((sequence) => put(body).then(() => durable(sequence)));
  await put('plain');
  replaceAtNextRead('html');
  const response = await fetch(`${url}/values/page`);
  expect([await response.text(), response.headers.get('content-type')]).toEqual(['html', 'text/html']);
  await put('plain');
  replaceAtNextRead('css');
  const exported: unknown = JSON.parse((await request(`${url}/export`)).text);
  expect(exported).toMatchObject({ value: 'plain', contentType: 'text/plain' });
});

test('a dead job that is discarded while it is listed is left out, and the page stays full', async () => {
  const { url, engine } = await server();
  const queue = openQueue<string>(engine, 'mails', { attempts: 1 });
  for (const id of ['a', 'b', 'c']) await queue.add(id, { id });
  const worker = queue.work(() => Promise.reject(new Error('no')), { onError: () => undefined });
  while ((await queue.counts()).dead < 3) await new Promise(setImmediate);
  await worker.close();
  const client = clientOf(url, async (to) => void (to.includes('/entries') || (await queue.discard('a'))));
  const jobs = await openQueue<string>(client, 'mails').deadJobs({ limit: 2 });
  expect(jobs.map(({ data }) => data)).toEqual(['b', 'c']);
});
