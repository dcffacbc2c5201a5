/** Proves what the errors of Deno and Bun say about a write, and that a redirect hides none. The `runtimes` gate runs the real ones. */
import { HttpStore } from '@htkv/client';
import { afterEach, expect, test, vi } from 'vitest';

import { ANSWER, answering, json } from '../answering.ts';

const UNKNOWN = { code: 'CLIENT_COMMIT_UNKNOWN' };
const unsent = (reason: string): object => ({
  code: 'CLIENT_UNREACHABLE',
  message: expect.stringMatching(`nothing was written.*${reason}`),
});
const notConnected = (reason: string): string =>
  `error sending request for url (https://one.invalid/): client error (Connect): ${reason}`;

afterEach(() => void vi.unstubAllGlobals());

function put(url: string, options: { fetch?: typeof fetch; timeoutMs?: number }): Promise<unknown> {
  return new HttpStore(url, options).put('k', 'v').catch((error: unknown) => error);
}

test.for([
  [notConnected('tcp connect error: No route to host (os error 113)'), unsent('connection failed')],
  [notConnected('dns error: failed to lookup address information'), unsent('ENOTFOUND')],
  [notConnected('invalid peer certificate: UnknownIssuer'), unsent('not trusted.*DENO_CERT')],
  [notConnected('invalid peer certificate: certificate not valid for name "a"'), unsent('another host')],
  [notConnected('received fatal alert: ProtocolVersion'), unsent('handshake failed')],
  ['Requires net access to "one.invalid", run again with the --allow-net flag', unsent('--allow-net')],
  ['received corrupt message of type InvalidContentType', UNKNOWN],
  ['Connection reset by peer (os error 104)', UNKNOWN],
] as const)('Deno: %s', async ([message, expected]) => {
  const fetch = vi.fn<typeof globalThis.fetch>(() =>
    Promise.reject(new TypeError('fetch failed', { cause: new Error(message) })),
  );
  const state = message.startsWith('Requires') ? 'denied' : 'granted';
  vi.stubGlobal('Deno', { permissions: { querySync: () => ({ state }) } }).stubGlobal('fetch', fetch);
  expect(await put('https://one.invalid', { timeoutMs: 1 })).toMatchObject(expected);
  expect(fetch.mock.calls[0]![1]!.body instanceof Blob).toBe(state === 'granted');
});

test("Deno may have resent the string that the caller's fetch gets", async () => {
  const fetch = vi.fn<typeof globalThis.fetch>(() =>
    Promise.reject(new TypeError(notConnected('Connection refused'))),
  );
  vi.stubGlobal('Deno', {});
  expect(await put('https://one.invalid', { fetch, timeoutMs: 1 })).toMatchObject(UNKNOWN);
  expect(fetch.mock.calls[0]![1]!.body).toBeTypeOf('string');
});

test.for([
  [404, unsent('does not use TLS')],
  [400, UNKNOWN],
  [undefined, UNKNOWN],
] as const)("Bun's EPROTO at a port that answers plain HTTP with %s", async ([status, expected]) => {
  const fetch: typeof globalThis.fetch = async (url) => {
    if (status !== undefined && (url as string).startsWith('http:')) return new Response('', { status });
    throw Object.assign(new TypeError('failed'), { code: 'EPROTO' });
  };
  expect(await put('https://one.invalid', { fetch, timeoutMs: 1 })).toMatchObject(expected);
});

test.for([
  [303, UNKNOWN],
  [307, unsent('does not use TLS')],
] as const)(
  'a write that is redirected with %i to an address that cannot be reached',
  async ([status, expected]) => {
    const location = (await answering(json(ANSWER))).replace('http:', 'https:');
    const url = await answering((_, response) => response.writeHead(status, { location }).end());
    expect(await put(url, {})).toMatchObject(expected);
  },
);
