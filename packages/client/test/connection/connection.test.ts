/** Proves what a client does when its server is unreachable, busy, slow, or not a store at all. */
import { globSync, readFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { join } from 'node:path';

import { HttpStore } from '@htkv/client';
import { expect, test } from 'vitest';

import { ANSWER, answering, json } from '../answering.ts';

test('a write that the server was too busy for is sent again', async () => {
  let requests = 0;
  const busy = json({ error: 'busy', code: 'SERVER_BUSY' }, 503);
  const url = await answering((request, response) => {
    requests += 1;
    (requests < 3 ? busy : json(ANSWER))(request, response);
  });
  await using store = new HttpStore(url);
  expect(await store.put('k', 'v')).toBe('applied');
  expect(requests).toBe(3);
});

const lose: RequestListener = (request) => request.socket.destroy();
const fromProxy =
  (status: number): RequestListener =>
  (_request, response) =>
    response.writeHead(status).end('<html>');
test.for([
  ['a proxy answers 503', [fromProxy(503), json({ error: '', code: 'SERVER_TOKEN' }, 401)]],
  ['a proxy answers 500', [fromProxy(500)]],
  ['the answer is lost, and the key revoked', [lose, json({ error: '', code: 'SERVER_TOKEN' }, 401)]],
  [
    'the store does not know',
    [
      json({ error: '', code: 'ENGINE_COMMIT_UNKNOWN' }, 503),
      json({ error: '', code: 'STORAGE_READ_ONLY' }, 403),
    ],
  ],
  ['it had no Idempotency-Key', [json({ error: '', code: 'SERVER_NOT_SUPPORTED' }, 501), lose]],
  ['the answer is no JSON', [fromProxy(200)]],
] as const)('a write that may have been made is not called refused: %s', async ([, listeners]) => {
  let requests = 0;
  const url = await answering((request, response) => listeners[requests++]!(request, response));
  await using store = new HttpStore(url);
  await expect(store.put('k', 'v')).rejects.toMatchObject({ code: 'CLIENT_COMMIT_UNKNOWN' });
  expect(requests).toBe(listeners.length);
});

test('a write whose response is lost is sent again with the same key, so that it is made once', async () => {
  const keys: (string | undefined)[] = [];
  const url = await answering((request, response) => {
    keys.push(request.headers['idempotency-key']?.toString());
    if (keys.length < 3) request.socket.destroy();
    else json(ANSWER)(request, response);
  });
  await using store = new HttpStore(url);
  expect(await store.put('k', 'v')).toBe('applied');
  expect(keys).toEqual([keys[0], keys[0], keys[0]]);
  expect(keys[0]).toMatch(/^[\w-]{22}$/);
  await store.put('k', 'v');
  expect(keys[3]).not.toBe(keys[0]);
});

test('a read whose response is lost is sent again', async () => {
  let requests = 0;
  const url = await answering((request, response) => {
    requests += 1;
    if (requests < 3) request.socket.destroy();
    else json({ count: 5 })(request, response);
  });
  await using store = new HttpStore(url);
  expect(await store.count()).toBe(5);
});

test('a call to a server that never responds times out', async () => {
  const url = await answering(() => undefined);
  await using store = new HttpStore(url, { timeoutMs: 100 });
  await expect(store.get('k')).rejects.toMatchObject({ code: 'CLIENT_UNREACHABLE' });
  await expect(store.put('k', 'v')).rejects.toMatchObject({ code: 'CLIENT_COMMIT_UNKNOWN' });
});

test('errors keep their codes, and another server is named', async () => {
  const url = await answering(json({ error: 'no', code: 'SERVER_FORBIDDEN' }, 403));
  await using store = new HttpStore(url);
  await expect(store.get('k')).rejects.toMatchObject({ code: 'SERVER_FORBIDDEN', message: 'no' });
  await using other = new HttpStore(
    await answering((_request, response) => response.writeHead(404).end('<html>')),
  );
  await expect(other.get('k')).rejects.toMatchObject({ code: 'CLIENT_NO_STORE', details: { status: 404 } });
});

test('the token is sent, and closing ends what is running', async () => {
  let authorization: string | undefined;
  const url = await answering((request) => {
    ({ authorization } = request.headers);
  });
  const store = new HttpStore(`${url}/behind/a/proxy`, { token: 'secret' });
  const running = store.get('k');
  await expect.poll(() => authorization).toBe('Bearer secret');
  await store.close();
  await expect(running).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
  await expect(store.get('k')).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
});

test('an invalid URL is refused, and so is an invalid token, which the error does not show', () => {
  expect(() => new HttpStore('localhost')).toThrow(TypeError);
  expect(() => new HttpStore('localhost:8080')).toThrow(
    'the URL must start with http: or https:, received localhost:',
  );
  expect(() => new HttpStore('http://localhost:8080', { token: 'secret\n' })).toThrow(
    new TypeError('token must be a non-empty ASCII string without spaces or line breaks'),
  );
});

test('the package imports nothing of Node, so that browsers can load it', () => {
  const sources = join(import.meta.dirname, '../../src');
  // `internal` is an entry point of its own, for Node, and only it imports `processes`. An import of either would be among the names.
  const files = globSync('**/*.ts', { cwd: sources }).filter((name) => !/^(internal|processes)/.test(name));
  const names = files.flatMap((name) =>
    [
      ...readFileSync(join(sources, name), 'utf8').matchAll(
        / from '([^.][^']*|\.+\/(?:internal|processes)[^']*)'/g,
      ),
    ].map(([, from]) => from),
  );
  expect(new Set(names)).toEqual(new Set(['@htkv/store', '@htkv/store/internal']));
});

test('a response that breaks off after its headers is requested again', async () => {
  let requests = 0;
  const url = await answering((request, response) => {
    requests += 1;
    if (requests % 2 === 0) json({ ...ANSWER, count: 5 })(request, response);
    else response.writeHead(200, { 'content-length': 100 }).write('{', () => request.socket.end());
  });
  await using store = new HttpStore(url);
  expect(await store.put('k', 'v')).toBe('applied');
  expect(await store.count()).toBe(5);
});

test('a write does not wait for ever for a watch that cannot begin', async () => {
  await using store = new HttpStore(await answering(() => undefined), { timeoutMs: 100 });
  store.watch();
  await expect(store.put('k', 'v')).rejects.toMatchObject({ code: 'CLIENT_UNREACHABLE' });
});

test('a server that responds to everything with a web page is not a store', async () => {
  await using store = new HttpStore(await answering((_request, response) => response.end('<html>')));
  await expect(store.count()).rejects.toMatchObject({ code: 'CLIENT_NO_STORE' });
});
