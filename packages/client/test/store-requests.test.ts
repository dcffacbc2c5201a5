/** Proves what a store asks of its server: one request for many keys, with the caller's limit, and no longer than its signal allows. */
import { json as bodyOf } from 'node:stream/consumers';

import { HttpStore } from '@htkv/client';
import { expect, test } from 'vitest';

import { ANSWER, answering, json } from './answering.ts';

test('reads that start together are one request, and a refused key fails alone', async () => {
  const paths: string[] = [];
  let isRefusing = false;
  const url = await answering((request, response) => {
    paths.push(request.url!.split('?')[0]!);
    if (!isRefusing) json({ entries: [null, null] })(request, response);
    else if (request.url!.startsWith('/values/YQ'))
      json({ code: 'KEY_NOT_FOUND', error: "Key 'YQ' not found" }, 404)(request, response);
    else json({ code: 'SERVER_FORBIDDEN', error: '' }, 403)(request, response);
  });
  await using store = new HttpStore(url);
  expect([await Promise.all([store.get('a'), store.has('b')]), paths]).toEqual([
    [undefined, false],
    ['/read'],
  ]);
  isRefusing = true;
  expect(await Promise.allSettled([store.get('a'), store.get('b')])).toMatchObject([
    { status: 'fulfilled' },
    { reason: { code: 'SERVER_FORBIDDEN' } },
  ]);
});

test.for(['count', 'entries'] as const)('%s sends its limit, and its signal ends the wait', async (call) => {
  const controller = new AbortController();
  const url = await answering((request) => controller.abort(new Error(request.url)));
  await using store = new HttpStore(url, { timeoutMs: 3_600_000 });
  const range = { limit: 7, signal: controller.signal };
  const reading =
    call === 'count' ? store.count(range) : store.transaction((tx) => tx.entries(range).toArray());
  await expect(reading).rejects.toThrow('limit=7');
});

test('a commit has freesRoom in its first request, unless the server would refuse that for its size', async () => {
  const bodies: unknown[] = [];
  const url = await answering((request, response) => {
    void bodyOf(request).then((body) => {
      bodies.push((body as { freesRoom?: true }).freesRoom);
      return json(ANSWER)(request, response);
    });
  });
  await using store = new HttpStore(url);
  for (const bytes of [65_536, 65_537])
    await store.commit([{ type: 'set', key: 'a', value: new Uint8Array(bytes) }], { freesRoom: true });
  expect(bodies).toEqual([true, undefined]);
});
