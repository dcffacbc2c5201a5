/** Proves that a client with the addresses of several nodes is a store, and loses nothing when its node goes away. */
import { HttpStore } from '@htkv/client';
import { storeSuite } from '@htkv/engine/testing';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { describe, expect, test } from 'vitest';

import { servedPair } from './served-cluster.ts';

describe.runIf(IS_FULL_SCALE)('local reads that go to each node in turn', () => {
  storeSuite(async () => {
    const { a, b } = await servedPair();
    let turn = 0;
    const alternating: typeof fetch = (url, init) =>
      fetch(turn++ % 2 === 0 ? url : (url as string).replace(a.url, b.url), init);
    return new HttpStore(a.url, { consistency: 'local', fetch: alternating });
  }, test);
});

test.for(['stops', 'ends by itself'])('calls and a watch continue when their node %s', async (how) => {
  const { a, b } = await servedPair();
  await using store = new HttpStore([a.url, b.url], { timeoutMs: 600_000 });
  await using watch = store.watch({ key: 'n' });
  expect(await store.increment('n')).toBe(1);
  const [second] = await Promise.all([store.increment('n'), how === 'stops' ? a.stop() : a.cluster.close()]);
  expect([second, await store.increment('n')]).toEqual([2, 3]);
  const seen: string[] = [];
  for await (const change of watch) {
    if (change.type === 'set' && seen.push(new TextDecoder().decode(change.value)) === 3) break;
  }
  expect(seen).toEqual(['1', '2', '3']);
});
