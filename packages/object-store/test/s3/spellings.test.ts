/** Proves that every spelling of a location finds its objects, and never those of another location. */
import { expect, onTestFinished, test } from 'vitest';

import { openLocation } from '../../src/stores/open-location.ts';
import { S3Server } from './s3-server.ts';

const [PLAIN, ESCAPED] = ['café 1', 'caf%C3%A9%201'];
const { signal } = new AbortController();

/** The prefix under which `location` writes, if the bucket has objects under the prefixes `used`. */
async function prefixOf(location: string | URL, used: readonly string[], denied?: string): Promise<string> {
  const server = await new S3Server().start();
  onTestFinished(() => server.stop());
  for (const prefix of used) server.objects.set(`${prefix}/old`, Buffer.from('1'));
  server.refusal = ({ url = '' }) =>
    new URL(url, server.endpoint).searchParams.get('prefix') === `${denied}/` && [403, 'AccessDenied'];
  const objects = await openLocation(location, {
    s3: { endpoint: server.endpoint, credentials: { accessKeyId: 'right', secretAccessKey: 'secret' } },
    timeouts: { readTimeoutMs: 60_000, writeTimeoutMs: 60_000 },
    dataDir: undefined,
  });
  onTestFinished(() => objects.close());
  expect(server.requests).toEqual([]);
  await objects.put('new', Buffer.from('2'), signal);
  return [...server.objects.keys()].at(-1)!.replace(/\/new$/, '');
}

test.for([
  [[], [PLAIN, PLAIN, ESCAPED]],
  [[PLAIN], [PLAIN, PLAIN, PLAIN]],
  [[ESCAPED], [ESCAPED, ESCAPED, ESCAPED]],
  [
    [PLAIN, ESCAPED],
    [PLAIN, ESCAPED, ESCAPED],
  ],
] as const)('with objects under %j, a string, its URL and the href use %j', async ([used, expected]) => {
  const url = new URL(`s3://bucket/${PLAIN}`);
  const locations = [`s3://bucket/${PLAIN}`, url, url.href];
  expect(await Promise.all(locations.map((location) => prefixOf(location, used)))).toEqual(expected);
});

test('a spelling that the policy denies is not used', async () => {
  expect(await prefixOf(new URL(`s3://bucket/${PLAIN}`), [], PLAIN)).toBe(ESCAPED);
  expect(await prefixOf(`s3://bucket/${PLAIN}`, [], ESCAPED)).toBe(PLAIN);
});

test.for([
  ['a%2Fb', 'a/b'],
  ['a\tb', 'ab'],
  ['100%', '100%25'],
] as const)('%j is not a spelling of %j', async ([prefix, other]) => {
  expect(await prefixOf(`s3://bucket/${prefix}`, [other])).toBe(prefix);
});
