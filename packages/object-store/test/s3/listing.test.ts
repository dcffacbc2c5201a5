/** Proves that a listing ends whatever the provider responds: with each name once, or with an error, never with a part. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

import type { ObjectStore } from '@htkv/object-store/internal';
import { expect, onTestFinished, test } from 'vitest';

import { listAll } from '../../src/base/listing.ts';
import { Requests } from '../../src/base/requests.ts';
import { openS3 } from '../../src/s3/s3-objects.ts';
import { loopback } from './s3-server.ts';

/** Responses by `token T`, `after NAME` or `first`. Any other request gets the first page again. */
type Provider = Readonly<Record<string, string>>;

const TIMEOUTS = { readTimeoutMs: 60_000, writeTimeoutMs: 60_000 };
const UNAVAILABLE = { code: 'TIERING_UNAVAILABLE' };

function page(names: readonly string[], isTruncated?: boolean, token?: string): string {
  const parts = names.map((name) => `<Contents><Key>shop/${name}</Key><Size>3</Size></Contents>`);
  if (isTruncated !== undefined) parts.push(`<IsTruncated>${isTruncated}</IsTruncated>`);
  if (token !== undefined) parts.push(`<NextContinuationToken>${token}</NextContinuationToken>`);
  return `<ListBucketResult>${parts.join('')}</ListBucketResult>`;
}

async function namesOf(objects: ObjectStore): Promise<string[]> {
  const names: string[] = [];
  for await (const [name] of new Requests(objects, TIMEOUTS).list()) names.push(name);
  return names;
}

async function namesAt(provider: Provider): Promise<string[]> {
  return namesOf(await serve(provider));
}

async function serve(provider: Provider): Promise<ObjectStore> {
  const server = createServer(({ url = '' }, response) => {
    const query = new URLSearchParams(url.split('?')[1]);
    const [token, after] = [query.get('continuation-token'), query.get('start-after')?.slice('shop/'.length)];
    const body = provider[token === null ? `after ${after}` : `token ${token}`] ?? provider['first']!;
    response.setHeader('date', 'Thu, 01 Jan 2026 00:00:00 GMT');
    response.setHeader('content-type', body.startsWith('<html>') ? 'text/html' : 'application/xml').end(body);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const endpoint = loopback((server.address() as AddressInfo).port);
  const credentials = { accessKeyId: 'id', secretAccessKey: 'secret' };
  const objects = await openS3(
    { bucket: 'bucket', prefix: 'shop/', region: 'any', endpoint, credentials },
    TIMEOUTS,
  );
  onTestFinished(() => {
    objects.close();
    server.close();
  });
  return objects;
}

test("a listing reports the provider's clock", async () => {
  const requests = new Requests(await serve({ first: page([]) }), TIMEOUTS);
  await requests.list().next();
  expect(requests.providerTime).toBe(Date.UTC(2026, 0));
});

test.each<[string, Provider, string[]]>([
  ['no objects', { first: page([]) }, []],
  ['only a folder object', { first: page([''], false) }, ['']],
  ['a folder object as a page', { first: page([''], true, '1'), 'token 1': page(['a'], false) }, ['', 'a']],
  ['a repeated name', { first: page(['a'], true, '1'), 'token 1': page(['a', 'b'], false) }, ['a', 'b']],
  ['unordered names', { first: page(['b'], true, '1'), 'token 1': page(['a'], false) }, ['b', 'a']],
  ['an empty page', { first: page([], true, '1'), 'token 1': page(['a'], false) }, ['a']],
  ['no tokens', { first: page(['a'], true), 'after a': page(['b'], false) }, ['a', 'b']],
  ['ignored tokens', { first: page(['a'], true, '1'), 'after a': page(['b'], false) }, ['a', 'b']],
  ['no IsTruncated', { first: page(['a']), 'after a': page(['b']), 'after b': page(['b']) }, ['a', 'b']],
])('a listing with %s is complete', async (_, provider, names) => {
  expect(await namesAt(provider)).toEqual(names);
});

test.each<[string, Provider]>([
  ['an empty body', { first: '' }],
  ['the page of a proxy', { first: '<html><body>Welcome</body></html>' }],
  ['an empty truncated page without a token', { first: page([], true) }],
  ['neither tokens nor StartAfter', { first: page(['a'], true) }],
  ['a repeated token', { first: page([], true, '1') }],
  ['a cycle of tokens', { first: page(['a'], true, '1'), 'token 1': page(['b'], true, '2') }],
])('a listing with %s fails', async (_, provider) => {
  await expect(namesAt(provider)).rejects.toMatchObject(UNAVAILABLE);
});

test('new tokens without new names fail the listing, however many pages came before', async () => {
  let pages = 0;
  const listing = listAll(async () => {
    pages += 1;
    return { objects: [[String(Math.min(pages, 1500)), 0]], isTruncated: true, token: String(pages) };
  });
  for (let count = 0; count < 1500; count += 1) await listing.next();
  await expect(listing.next()).rejects.toMatchObject(UNAVAILABLE);
  expect(pages).toBe(2500);
});

test("an application's object store may include the name `after`, but may not ignore it", async () => {
  const listed = (names: (after: string) => string[]): Promise<string[]> =>
    namesOf({ list: async (after: string) => names(after).map((name) => [name, 0]) } as never);
  const all = ['', 'a', 'b'];
  expect(await listed((after) => all.filter((name) => name >= after).slice(0, 2))).toEqual(all);
  expect(await listed(() => [''])).toEqual(['']);
  await expect(listed(() => all)).rejects.toMatchObject(UNAVAILABLE);
});
