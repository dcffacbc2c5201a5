/** Proves that calls and watches leave nothing in a signal that outlives them, however they end. */
import { getEventListeners } from 'node:events';

import { HttpStore } from '@htkv/client';
import { realTime } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

const URLS = ['http://one.invalid', 'http://two.invalid'];
const CHANGE = 'id: 1\nevent: set\ndata: {"key":"aw==","value":"","version":1,"timestamp":1}\n\nid: 1\n\n';
const refusal = (): Response => Response.json({ error: 'no', code: 'SERVER_FORBIDDEN' }, { status: 403 });
const events = (): Response => new Response(CHANGE, { headers: { 'content-type': 'text/event-stream' } });

test.for([1, 2])(
  'calls to %i addresses share one listener, and leave no listener or timer',
  async (count) => {
    const { whenever } = realTime;
    let timers = 0;
    vi.spyOn(realTime, 'whenever').mockImplementation((delayMs, task) => {
      const cancel = whenever(delayMs, task);
      timers += 1;
      return () => ((timers -= 1), cancel());
    });
    onTestFinished(() => void vi.restoreAllMocks());
    let requests = 0;
    const fetch = async (): Promise<Response> => (requests++ % 2 ? refusal() : Response.json({ count: 1 }));
    await using store = new HttpStore(URLS.slice(0, count), { fetch });
    const { signal } = new AbortController();
    const calls = Array.from({ length: 20 }, () => store.count({ signal }));
    expect([getEventListeners(signal, 'abort').length, timers]).toEqual([1, 20]);
    await Promise.allSettled(calls);
    expect([getEventListeners(signal, 'abort').length, timers]).toEqual([0, 0]);
  },
);

test('a signal that earlier calls have used ends all later ones, with its reason', async () => {
  let hangs = false;
  const fetch: typeof globalThis.fetch = async (_url, init) =>
    hangs
      ? new Promise((_, reject) => init!.signal!.addEventListener('abort', reject))
      : Response.json({ count: 1 });
  await using store = new HttpStore(URLS, { fetch });
  const stop = new AbortController();
  const { signal } = stop;
  await store.count({ signal });
  hangs = true;
  const calls = Promise.allSettled([store.count({ signal }), store.count({ signal })]);
  const reason = new Error('enough');
  stop.abort(reason);
  expect(await calls).toMatchObject([{ reason }, { reason }]);
});

test.for(['returned', 'refused', 'closed'])('a watch that is %s leaves no listener', async (end) => {
  await using store = new HttpStore(URLS, { fetch: async () => (end === 'refused' ? refusal() : events()) });
  const { signal } = new AbortController();
  const watch = store.watch({ signal });
  expect(getEventListeners(signal, 'abort')).toHaveLength(1);
  await watch.next().catch(() => undefined);
  if (end === 'returned') await watch.return();
  if (end === 'closed') await store.close();
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});
