/**
 * Proves that a response shows nothing that a crash could take back: what was read is on disk before it is
 * sent.
 */
import { expect, test } from 'vitest';

import { request, sendJson } from './request.ts';
import { served } from './served.ts';

test.for([
  '/values/key',
  '/kv/key',
  '/entries',
  '/entries?values=false',
  '/count',
  '/tree',
  '/export',
  'POST /read',
])('%s', async (route) => {
  // Nothing else syncs the write within this time.
  await using server = await served({}, { fsyncIntervalMs: 60_000 });
  const { engine, url } = server;
  engine.putSync('key', 'value');
  expect(engine.stats().durableSequence).toBe(0);
  const answer = route.startsWith('POST')
    ? await sendJson(`${url}/read`, { keys: ['key'] })
    : await request(url + route);
  expect(answer.status).toBe(200);
  expect(engine.stats().durableSequence).toBe(1);
});
