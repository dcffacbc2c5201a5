/**
 * Proves that writes which are sent again after kill -9 are made once and get their response, whenever the
 * kill came.
 */
import { once } from 'node:events';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { addressOf, freshDirectory, start } from '../program.ts';

const REQUESTS = 60;

async function increment(url: string, request: number): Promise<unknown> {
  const headers = { 'idempotency-key': `request ${request}` };
  return (await fetch(`${url}/counters/n`, { method: 'POST', headers })).json();
}

test('each increment has a sum of its own, and keeps it', async () => {
  const env = { DATA_DIR: join(freshDirectory(), 'data') };
  const first = start([], env);
  const exited = once(first, 'exit');
  const before = await addressOf(first);
  const requests = Array.from({ length: REQUESTS }, (_, request) => request);
  const answered = new Map<number, unknown>();
  await Promise.allSettled(
    requests.map(async (request) => {
      answered.set(request, await increment(before, request));
      if (answered.size === REQUESTS / 3) first.kill('SIGKILL');
    }),
  );
  await exited;

  const after = await addressOf(start([], env));
  const answers = await Promise.all(requests.map((request) => increment(after, request)));
  for (const [request, answer] of answered) expect(answers[request]).toEqual(answer);
  expect(new Set(answers)).toEqual(new Set(requests.map((request) => ({ value: request + 1 }))));
});
