/** A watch's position never goes back, although a node applies writes before it syncs them. */
import { HttpStore } from '@htkv/client';
import { sequenceOf } from '@htkv/store/internal';
import { expect, onTestFinished, test } from 'vitest';

import { served } from '../served.ts';
import { servedPair } from './served-cluster.ts';

/** Nothing syncs within a test. */
const UNSYNCED = { memoryBudget: 2 ** 26, fsyncIntervalMs: 60_000 };

async function aheadOfSync() {
  const { a, b } = await servedPair({ engine: UNSYNCED });
  await a.cluster.put('first', '1');
  const { sequence: since } = await a.cluster.commit([{ type: 'set', key: 'second', value: '2' }]);
  await b.cluster.reach(since);
  expect(b.cluster.replica.stats().durableSequence).toBeLessThan(since);
  return { a, b, since };
}

async function firstId(url: string, headers: Record<string, string> = {}): Promise<number> {
  const reader = (await fetch(url, { headers })).body!.pipeThrough(new TextDecoderStream()).getReader();
  const { value } = await reader.read();
  await reader.cancel();
  return Number(/^id: (\d+)/.exec(value!)![1]);
}

test('in a node, its local view and its system keys', async () => {
  const { b, since } = await aheadOfSync();
  for (const store of [b.cluster, b.cluster.local, b.cluster.system('own')])
    for (const options of [{ since }, { since, prefix: 's' }, { since, expiry: true }, {}]) {
      const watch = store.watch(options);
      const next = watch.next();
      await new Promise(setImmediate);
      expect(sequenceOf(watch.position)).toBeGreaterThanOrEqual(since);
      await watch.return();
      await next;
      expect(sequenceOf(watch.position)).toBeGreaterThanOrEqual(since);
    }
});

test('a watch that resumes from such a position gets exactly the later changes', async () => {
  const { a, b, since } = await aheadOfSync();
  await using first = b.cluster.watch({ since });
  await a.cluster.put('third', '3');
  await using second = a.cluster.watch({ since: first.position });
  await a.cluster.replica.flush();
  expect(new TextDecoder().decode((await second.next()).value!.key)).toBe('third');
});

test('over HTTP and in a client', async () => {
  const { b, since } = await aheadOfSync();
  expect(await firstId(`${b.url}/watch`, { 'last-event-id': String(since) })).toBeGreaterThanOrEqual(since);
  expect(await firstId(`${b.url}/watch`)).toBeGreaterThanOrEqual(since);
  await using client = new HttpStore(b.url);
  await using watch = client.watch({ since });
  await client.put('started', '');
  expect(watch.position).toBeGreaterThanOrEqual(since);
  expect(await firstId(`${b.url}/watch?key=first&expiry=true&since=${since}`)).toBeGreaterThanOrEqual(since);
});

test('a client that gets an earlier position from a server resumes there', async () => {
  const again = Promise.withResolvers<string | null>();
  let requests = 0;
  const respond: typeof fetch = async (url) => {
    if ((requests += 1) === 2) again.resolve(new URL(url).searchParams.get('since'));
    return new Response('id: 3\n\n', { headers: { 'content-type': 'text/event-stream' } });
  };
  await using client = new HttpStore('http://127.0.0.1:8080', { fetch: respond });
  await using watch = client.watch({ since: 7 });
  expect([await again.promise, watch.position]).toEqual(['3', 3]);
});

test("every node refuses another cluster's position, and begins with the first write at 0", async () => {
  const [old, { a, b }] = [await servedPair(), await servedPair()];
  const { sequence } = await old.a.cluster.commit([{ type: 'set', key: 'old', value: '' }]);
  for (const key of ['first', 'second', 'third']) await a.cluster.put(key, '');
  for (const { url } of [a, b]) {
    await using client = new HttpStore(url);
    for (const since of [sequence, 1])
      await expect(client.watch({ since }).next()).rejects.toMatchObject({
        code: 'ENGINE_SEQUENCE_COMPACTED',
      });
    await using watch = client.watch({ since: 0 });
    expect(new TextDecoder().decode((await watch.next()).value!.key)).toBe('first');
  }
});

test('a single engine still reports only what a crash cannot undo', async () => {
  const server = await served({}, UNSYNCED);
  onTestFinished(async () => server[Symbol.asyncDispose]());
  server.engine.putSync('key', 'value');
  expect(await firstId(`${server.url}/watch?since=1`)).toBe(0);
});
