/** Proves that only the server's answer to a request is accepted, and that no error shows the password of a URL. */
import { readFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { join } from 'node:path';
import { inspect } from 'node:util';

import { HttpStore } from '@htkv/client';
import { expect, test } from 'vitest';

import { ANSWER, answering, json } from '../answering.ts';

const ENTRY = { key: 'aw==', value: 'dg==', encoding: 'base64', version: 7, timestamp: 1 };
const VALUE_HEADERS = { etag: 'W/"7"', 'htkv-timestamp': '1' };
const EVENTS = { 'content-type': 'text/event-stream' };

const READS: Readonly<Record<string, (store: HttpStore) => unknown>> = {
  get: (store) => store.get('k'),
  has: (store) => store.has('k'),
  getMany: (store) => store.getMany(['k', 'l']),
  entries: (store) => store.entries().toArray(),
  keys: (store) => store.keys().toArray(),
  count: (store) => store.count(),
  stats: (store) => store.stats(),
  watch: (store) => store.watch().next(),
};

function page(status: number, body: string, headers = {}): RequestListener {
  return (_request, response) => response.writeHead(status, headers).end(body);
}

/** Redirects to `/moved`, where `listener` responds. */
function moved(status: number, listener: RequestListener, pathOf = (path: string) => path): RequestListener {
  return (request, response) =>
    (request.url!.startsWith('/moved')
      ? listener
      : page(status, '', { location: `/moved${pathOf(request.url!)}` }))(request, response);
}

async function storeAt(listener: RequestListener): Promise<HttpStore> {
  return new HttpStore(await answering(listener));
}

test.for<[string, RequestListener]>([
  ['a page', page(200, '<h1>Sign in</h1>\n\n', { etag: '"7"' })],
  ['an object', json({ status: 'maintenance', entries: [{}] })],
  ['null', page(200, 'null')],
  ['no content', page(204, '')],
  ['other events', page(200, ': hello\n\ndata: hello\n\n', EVENTS)],
  ['404', page(404, '')],
  ["a gateway's 409", json({ error: 'conflict', code: 'CONFLICT' }, 409)],
  ["a gateway's 500", json({ error: 'failed', code: 'UPSTREAM' }, 500)],
  ['a value of another key', moved(302, page(200, 'v', VALUE_HEADERS), () => '/values/eA?encoding=base64')],
])('%s is no answer', async ([, listener]) => {
  await using store = await storeAt(listener);
  for (const [name, read] of Object.entries(READS))
    await expect(read(store), name).rejects.toMatchObject({ code: 'CLIENT_NO_STORE' });
  await expect(store.put('k', 'v')).rejects.toMatchObject({
    code: 'CLIENT_COMMIT_UNKNOWN',
    cause: { code: 'CLIENT_NO_STORE' },
  });
});

test('a write that a proxy did not admit is refused', async () => {
  await using store = await storeAt(page(413, ''));
  await expect(store.put('k', 'v')).rejects.toMatchObject({ code: 'CLIENT_NO_STORE' });
});

test.for<[string, RequestListener]>([
  ['absence', json({ error: 'unknown API key', code: 'KEY_NOT_FOUND' }, 404)],
  ['entry', json({ entries: [{ ...ENTRY, key: 'eA==' }] })],
  ['list', json({ entries: [] })],
  ['encoding', moved(307, page(200, 'v', VALUE_HEADERS), (path) => path.split('?')[0]!)],
])('the %s for another request is no answer', async ([, listener]) => {
  await using store = await storeAt(listener);
  await expect(store.get('k')).rejects.toMatchObject({ code: 'CLIENT_NO_STORE' });
});

test('a redirect that turns a POST into a GET is noticed', async () => {
  await using store = await storeAt(
    moved(301, (request, response) =>
      (request.url === '/moved/entries'
        ? json({ entries: [ENTRY] })
        : json({ error: '', code: 'SERVER_METHOD' }, 405))(request, response),
    ),
  );
  const long = store.entries({ prefix: 'a'.repeat(5000) });
  await expect(long.toArray()).rejects.toMatchObject({ code: 'CLIENT_NO_STORE' });
  await expect(store.put('k', 'v')).rejects.toMatchObject({ cause: { code: 'CLIENT_NO_STORE' } });
});

test.for([VALUE_HEADERS, {}])(
  'a server is reached through a redirect, with the headers %o',
  async (headers) => {
    await using store = await storeAt(
      moved(308, (request, response) =>
        (request.method === 'GET' ? page(200, 'v', headers) : json({ ...ANSWER, entries: [ENTRY] }))(
          request,
          response,
        ),
      ),
    );
    expect(await store.getEntry('k')).toEqual({ value: Uint8Array.of(0x76), version: 7, timestamp: 1 });
    expect(await store.put('k', 'v')).toBe('applied');
  },
);

test('a running watch keeps its position through a maintenance page', async () => {
  const change = `id: 6\nevent: set\ndata: ${JSON.stringify(ENTRY)}\n\nid: 6\n\n`;
  const listeners = [page(200, 'id: 5\n\n: ping\n\n', EVENTS), page(200, 'a\n\n'), page(200, change, EVENTS)];
  const paths: string[] = [];
  const url = await answering((request, response) =>
    listeners[paths.push(request.url!) - 1]!(request, response),
  );
  await using store = new HttpStore(url);
  expect((await store.watch().next()).value).toMatchObject({ version: 7 });
  expect(paths[2]).toContain('since=5');
});

test("every documented error code counts as the server's", async () => {
  const manual = readFileSync(join(import.meta.dirname, '../../../../docs/errors.md'), 'utf8');
  const codes = Array.from(manual.matchAll(/^### `(?!CLI_|CLIENT_)(\w+)`/gm), ([, code]) => code!);
  for (const code of [...codes, 'INTERNAL_ERROR']) {
    const fetch = async (): Promise<Response> => Response.json({ error: 'no', code }, { status: 400 });
    await expect(new HttpStore('http://one.invalid', { fetch }).count()).rejects.toMatchObject({
      message: 'no',
    });
  }
});

test('no error shows a password, and a custom fetch still gets it', async () => {
  const url = (await answering(json({}))).replace('//', '//ada:s3cret@');
  const store = new HttpStore(url, { timeoutMs: 1 });
  const failures = await Promise.allSettled([
    store.get('k'),
    store.put('k', 'v'),
    (async () => new HttpStore(`${url}x`))(),
  ]);
  expect(failures.map(({ status }) => status)).not.toContain('fulfilled');
  expect(inspect([store, failures], { depth: null, showHidden: true })).not.toContain('s3cret');

  const fetch = async (input: unknown): Promise<Response> =>
    Response.json({ count: Number(String(input).includes('s3cret')) });
  expect(await new HttpStore(url, { fetch }).count()).toBe(1);
});
