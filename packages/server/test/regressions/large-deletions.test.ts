/** A document can be deleted however many index entries it has, and a refusal for size names the remedy. */
import { HttpStore } from '@htkv/client';
import { collection } from '@htkv/documents';
import type { KvStore } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

import { served, type Served } from '../served.ts';

interface Group {
  readonly id: string;
  readonly members: readonly (number | string)[];
}

/** The bodies that a proxy lets pass. */
const BODY_BYTES_MAX = 8_000;

function groupsOf(store: KvStore, unique = false) {
  return collection(store, 'groups', {
    key: ({ id }: Group) => id,
    indexes: { member: { each: ({ members }: Group) => members, unique } },
  });
}

function group(id: string, length: number): Group {
  return { id, members: Array.from({ length }, (_, member) => member) };
}

async function server(): Promise<Served> {
  const running = await served({}, { memoryBudget: 2 ** 22, ballastBytes: 0, durability: 'memory' });
  onTestFinished(async () => running[Symbol.asyncDispose]());
  return running;
}

/** `afterCommit` gets the number of each commit that has passed the proxy. */
function behindProxy(url: string, afterCommit?: (number: number) => Promise<Response | void>): HttpStore {
  let commits = 0;
  const store = new HttpStore(url, {
    async fetch(to, init) {
      if (!(to as string).endsWith('/batch')) return fetch(to, init);
      if ((init!.body as string).length > BODY_BYTES_MAX) return new Response('too large', { status: 413 });
      const response = await fetch(to, init);
      return (await afterCommit?.((commits += 1))) ?? response;
    },
  });
  onTestFinished(() => store.close());
  return store;
}

test("beyond the server's limit of writes", async () => {
  const { url, engine } = await server();
  const local = await groupsOf(engine);
  await local.put(group('all', 10_000));
  await using client = new HttpStore(url);
  const groups = await groupsOf(client);
  await expect(groups.transaction((tx) => tx.delete('all'))).rejects.toMatchObject({
    code: 'SERVER_REQUEST_INVALID',
    message: expect.stringMatching(/10000 writes.*split it.*outside a transaction/) as string,
  });
  expect(await groups.delete('all')).toBe(true);
  expect([await local.count(), await local.by.member.count({ distinct: false })]).toEqual([0, 0]);
});

test("beyond an engine's limit of bytes", async () => {
  const { engine } = await server();
  const groups = await groupsOf(engine);
  await groups.put(group('all', 0));
  for (let step = 0; step < 4; step += 1) {
    const more = Array.from({ length: 30 }, (_, at) => `${step} ${at} `.padEnd(50_000, 'x'));
    await groups.update('all', ({ id, members }) => ({ id, members: [...members, ...more] }));
  }
  expect(await groups.delete('all')).toBe(true);
  expect(await groups.by.member.count({ distinct: false })).toBe(0);
});

test.for([false, true])('a clear behind a proxy, with unique: %s', async (unique) => {
  const { url, engine } = await server();
  const local = await groupsOf(engine, unique);
  const small = Array.from({ length: 300 }, (_, at) => ({ id: `small ${at}`, members: [-1 - at] }));
  await local.putMany([group('all', 300), ...small]);
  let commits = 0;
  const groups = await groupsOf(
    behindProxy(url, async (number) => void (commits = number)),
    unique,
  );
  await expect(groups.putMany(small)).rejects.toThrow(/too large.*send less/);
  expect(await groups.clear()).toBe(301);
  expect([await local.by.member.count({ distinct: false }), await local.verify()]).toEqual([0, []]);
  // The large document does not make the others go one by one.
  expect(commits).toBeLessThan(100);
});

test.for([false, true])(
  'what is written between the steps keeps its entries, with unique: %s',
  async (unique) => {
    const { url, engine } = await server();
    const local = await groupsOf(engine, unique);
    await local.put(group('all', 300));
    const again = [group('all', 100), { id: 'other', members: [299] }];
    const client = behindProxy(url, async (number) => void (number === 1 && (await local.putMany(again))));
    expect(await (await groupsOf(client, unique)).delete('all')).toBe(true);
    expect([await local.by.member.count({ distinct: false }), await local.verify()]).toEqual([101, []]);
  },
);

test('a failure after the deletion is a warning, and repair() finishes the work', async () => {
  const { url, engine } = await server();
  const local = await groupsOf(engine);
  await local.put(group('all', 300));
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const client = behindProxy(url, async (number) =>
    number === 2 ? new Response('', { status: 401 }) : undefined,
  );
  expect(await (await groupsOf(client)).delete('all')).toBe(true);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('repair()'), { code: 'HTKV_STALE_ENTRIES' });
  expect(await local.by.member.values().toArray()).toEqual([]);
  await local.repair();
  expect(await local.by.member.count({ distinct: false })).toBe(0);
});
