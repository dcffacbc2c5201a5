/** Proves that a client with one URL gets past a silent server behind it, and still waits for a slow one. */
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';

import { HttpStore } from '@htkv/client';
import { errorCode } from '@htkv/store';
import { expect, onTestFinished, test, vi } from 'vitest';

import { ANSWER, answering, json } from '../answering.ts';

type Exchange = [request: IncomingMessage, response: ServerResponse];

const TIMEOUT_MS = 240_000;
const applied = json(ANSWER);
const forbidden = json({ error: 'forbidden', code: 'SERVER_FORBIDDEN' }, 403);
const busy = json({ error: 'busy', code: 'SERVER_BUSY' }, 503);
const full = json({ error: 'full', code: 'STORAGE_FULL' }, 507);
const lose: RequestListener = (request) => request.socket.destroy();

/** Each request stays silent for a third of the timeout, until the last has arrived. Then they are handled in the order of `replies`. */
async function storeWith(attempts: number, replies: readonly [number, RequestListener][], later = applied) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  const exchanges: Exchange[] = [];
  const url = await answering((request, response) => {
    exchanges.push([request, response]);
    if (exchanges.length < attempts) vi.advanceTimersByTime(TIMEOUT_MS / 3);
    else if (exchanges.length > attempts) later(request, response);
    else for (const [at, reply] of replies) reply(...exchanges[at]!);
  });
  const store = new HttpStore(url, { timeoutMs: TIMEOUT_MS });
  onTestFinished(() => store.close());
  return { store, exchanges };
}

test.for<[string, number, [number, RequestListener][], string]>([
  ['the first server is dead', 2, [[1, applied]], 'applied'],
  ['two are dead', 3, [[2, applied]], 'applied'],
  ['the only one is slow', 3, [[0, applied]], 'applied'],
  [
    'it is slow, and refuses the repetitions',
    3,
    [
      [1, busy],
      [2, full],
      [0, applied],
    ],
    'applied',
  ],
  [
    'all attempts are refused',
    2,
    [
      [1, full],
      [0, full],
    ],
    'STORAGE_FULL',
  ],
])('a write has one key and one outcome if %s', async ([, attempts, replies, outcome]) => {
  const { store, exchanges } = await storeWith(attempts, replies);
  expect(await store.put('k', 'v').catch(errorCode)).toBe(outcome);
  expect(new Set(exchanges.map(([{ headers }]) => headers['idempotency-key'])).size).toBe(1);
  expect(new Set(exchanges.map(([{ socket }]) => socket)).size).toBe(attempts);
});

test('a refusal does not hide that another attempt may have written', async () => {
  const { store } = await storeWith(
    2,
    [
      [1, lose],
      [0, full],
    ],
    full,
  );
  expect(await store.put('k', 'v').catch(errorCode)).toBe('CLIENT_COMMIT_UNKNOWN');
});

test('a refusal ends a read, and its silent attempt', async () => {
  const { store, exchanges } = await storeWith(2, [[1, forbidden]]);
  expect(await store.count().catch(errorCode)).toBe('SERVER_FORBIDDEN');
  const [[{ socket }]] = exchanges as [Exchange];
  if (!socket.destroyed) await new Promise((resolve) => socket.once('close', resolve));
});

test('a large write is not repeated while it may be on its way', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const fetch = vi.fn<typeof globalThis.fetch>(async () => {
    await vi.advanceTimersByTimeAsync(TIMEOUT_MS / 2);
    return Response.json(ANSWER);
  });
  await using store = new HttpStore('http://one.invalid', { timeoutMs: TIMEOUT_MS, fetch });
  expect([await store.put('k', 'v'.repeat(300_000)), fetch.mock.calls.length]).toEqual(['applied', 1]);
});
