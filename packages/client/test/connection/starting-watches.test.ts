/** Reads wait for a starting watch, but a watch that does not start neither blocks them nor hides that it missed changes. */
import type { RequestListener } from 'node:http';

import { HttpStore } from '@htkv/client';
import { expect, test } from 'vitest';

import { ANSWER, answering, json } from '../answering.ts';

const UNREACHABLE = { code: 'CLIENT_UNREACHABLE' };
/** Longer than a test may take. */
const NEVER = { timeoutMs: 3_600_000 };

const silent: RequestListener = () => undefined;

/** A server that responds to watches with `watching`, and has five keys. */
function serverWith(watching: RequestListener): Promise<string> {
  return answering((request, response) =>
    (request.url!.startsWith('/watch') ? watching : json({ ...ANSWER, count: 5 }))(request, response),
  );
}

/** Responds without a socket, so that a short timeout affects only watches. They never start. */
function withoutWatches(respond: () => Response): HttpStore {
  const busy = (): Response => Response.json({ code: 'SERVER_BUSY', error: 'busy' }, { status: 503 });
  return new HttpStore('http://store.invalid', {
    timeoutMs: 20,
    fetch: async (url) => (new Request(url).url.includes('/watch') ? busy() : respond()),
  });
}

test('a read does not wait for a watch that is refused, ended, aborted or resumed', async () => {
  await using refusing = new HttpStore(
    await serverWith(json({ code: 'SERVER_FORBIDDEN', error: 'no' }, 403)),
    NEVER,
  );
  refusing.watch();
  expect(await refusing.count()).toBe(5);

  await using store = new HttpStore(await serverWith(silent), NEVER);
  const controller = new AbortController();
  const watch = store.watch();
  store.watch({ signal: controller.signal });
  store.watch({ since: 3 });
  const count = store.count();
  await watch.return();
  controller.abort();
  expect(await count).toBe(5);
});

test('a waiting read ends with its signal, and when the store is closed', async () => {
  const store = new HttpStore(await serverWith(silent), NEVER);
  const controller = new AbortController();
  store.watch();
  const [aborted, closed] = [store.count({ signal: controller.signal }), store.count()];
  controller.abort(new Error('enough'));
  await expect(aborted).rejects.toThrow('enough');
  await store.close();
  await expect(closed).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
});

test('if only the watch cannot start, it fails and the read succeeds', async () => {
  await using store = withoutWatches(() => Response.json({ count: 5 }));
  const watch = store.watch();
  const since = watch.position;
  expect(await store.count()).toBe(5);
  await expect(watch.next()).rejects.toMatchObject(UNREACHABLE);
  await expect(store.watch({ since }).next()).rejects.toThrow(/omit since/);
});

test('the read of an absent key also makes such a watch fail', async () => {
  const absent = { code: 'KEY_NOT_FOUND', error: "no key 'aw'" };
  await using store = withoutWatches(() => Response.json(absent, { status: 404 }));
  const watch = store.watch();
  expect(await store.get('k')).toBeUndefined();
  await expect(watch.next()).rejects.toMatchObject(UNREACHABLE);
});

test('in an outage, the read fails and the watch keeps trying', async () => {
  const store = withoutWatches(() => new Response('', { status: 503 }));
  const next = store.watch().next();
  await expect(store.count()).rejects.toMatchObject({ details: { status: 503 } });
  await store.close();
  expect(await next).toMatchObject({ done: true });
});

test('an empty position is refused if its watch ended without a start', async () => {
  await using store = new HttpStore(
    await serverWith(json({ code: 'SERVER_BUSY', error: 'busy' }, 503)),
    NEVER,
  );
  const watch = store.watch();
  const since = watch.position;
  await watch.return();
  expect(await store.put('k', 'v')).toBe('applied');
  await expect(store.watch({ since }).next()).rejects.toMatchObject({ code: 'VALIDATION_TYPE' });
});

test('a watch that waits for the meaning of an empty position can be ended', async () => {
  await using store = new HttpStore(await serverWith(silent), NEVER);
  const watch = store.watch({ since: store.watch().position });
  const next = watch.next();
  await watch.return();
  expect(await next).toMatchObject({ done: true });
});
