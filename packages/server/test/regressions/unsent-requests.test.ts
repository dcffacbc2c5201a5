/** Proves that a request which no server can have applied is reported as such, with its reason, and is not retried in vain. */
import { readFileSync } from 'node:fs';

import { HttpStore } from '@htkv/client';
import { expect, onTestFinished, test } from 'vitest';

import { served } from '../served.ts';

const file = (ending: string): Buffer =>
  readFileSync(new URL(`../fixtures/localhost.${ending}`, import.meta.url));
/** A call that is retried until this time fails its test. */
const timeoutMs = 3_600_000;

async function urlOf(kind: 'plain' | 'secure'): Promise<string> {
  const server = await served(kind === 'plain' ? {} : { tls: { cert: file('crt'), key: file('key') } });
  onTestFinished(async () => server[Symbol.asyncDispose]());
  return server.url;
}

const failing = (cause: object): Error => new TypeError('fetch failed', { cause });

test.for([
  ['certificate is not trusted', 'secure', '', ''],
  ['requires TLS', 'secure', 'https:', 'http:'],
  ['does not use TLS', 'plain', 'http:', 'https:'],
  ['user name or password', 'plain', '//', '//ada:s3cret@'],
  // `fetch` refuses this port without connecting.
  ['blocks this port', 'plain', /\d+$/, '10080'],
] as const)('calls and watches fail at once: %s', async ([reason, kind, from, to]) => {
  const url = (await urlOf(kind)).replace(from, to);
  await using store = new HttpStore([url, url], { timeoutMs });
  const failure = (pattern: string): object => ({
    code: 'CLIENT_UNREACHABLE',
    message: expect.stringMatching(`^(?!.*s3cret).*${pattern}`),
  });
  await expect(store.put('k', 'v')).rejects.toMatchObject(failure(`nothing was written.*${reason}`));
  await expect(store.get('k')).rejects.toMatchObject(failure(reason));
  await expect(store.watch().next()).rejects.toMatchObject(failure(reason));
});

test('a permanent failure at one address leaves the others', async () => {
  await using store = new HttpStore([await urlOf('secure'), await urlOf('plain')]);
  expect(await store.put('k', 'v')).toBe('applied');
});

test.for([
  [{ code: 'EHOSTUNREACH', syscall: 'connect' }, 'CLIENT_UNREACHABLE'],
  [{ code: 'ETIMEDOUT', errors: [{ code: 'ETIMEDOUT', syscall: 'connect' }] }, 'CLIENT_UNREACHABLE'],
  [{ code: 'EHOSTUNREACH', syscall: 'read' }, 'CLIENT_COMMIT_UNKNOWN'],
  [{ code: 'ERR_SSL_DECRYPTION_FAILED_OR_BAD_RECORD_MAC' }, 'CLIENT_COMMIT_UNKNOWN'],
] as const)('a write that fails with %j reports %s', async ([cause, code]) => {
  const fetch = (): Promise<Response> => Promise.reject(failing(cause));
  await expect(
    new HttpStore('http://one.invalid', { fetch, timeoutMs: 1 }).put('k', 'v'),
  ).rejects.toMatchObject({
    code,
    message: expect.stringContaining(cause.code),
  });
});

test('a write in doubt outlasts a wrong certificate, also at a port that serves both schemes', async () => {
  const untrusted = failing({ code: 'DEPTH_ZERO_SELF_SIGNED_CERT' });
  const failures = [failing({ code: 'UND_ERR_SOCKET' }), untrusted, undefined, untrusted];
  await using store = new HttpStore(await urlOf('plain'), {
    fetch: async (...request) => {
      const failure = failures.shift();
      return failure === undefined ? fetch(...request) : Promise.reject(failure);
    },
  });
  expect([await store.put('k', 'v'), failures]).toEqual(['applied', []]);
});
