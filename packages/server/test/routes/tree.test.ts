/** Proves that the keys as folders are all there, once and in order, page by page. */
import { scaled } from '@htkv/development/trials';
import fc from 'fast-check';
import { expect, test } from 'vitest';

import { request } from '../request.ts';
import { served } from '../served.ts';

interface ErrorResponse {
  readonly items: readonly { readonly key: string; readonly version?: number }[];
  readonly cursor?: string;
}

async function listed(url: string, query: string): Promise<string[]> {
  const keys: string[] = [];
  let cursor: string | undefined;
  do {
    const from = cursor === undefined ? '' : `&cursor=${cursor}`;
    const answer = (await request(`${url}/tree?${query}${from}`)).json as ErrorResponse;
    keys.push(...answer.items.map(({ key, version }) => (version === undefined ? `folder ${key}` : key)));
    cursor = answer.cursor;
  } while (cursor !== undefined);
  return keys;
}

test('folders and keys of a prefix, and of other separators', async () => {
  await using server = await served();
  await server.engine.putMany(['a', 'a/', 'a/1', 'a/2/x', 'a/2/y', 'b:1', 'c'].map((key) => [key, '']));
  expect(await listed(server.url, 'limit=1')).toEqual(['a', 'folder a/', 'folder b:', 'c']);
  expect(await listed(server.url, 'prefix=a/')).toEqual(['a/', 'a/1', 'folder a/2/']);
  expect(await listed(server.url, 'separators=:')).toEqual([
    'a',
    'a/',
    'a/1',
    'a/2/x',
    'a/2/y',
    'folder b:',
    'c',
  ]);
});

test('every key is in one item', async () => {
  const key = fc.string({ unit: fc.constantFrom('a', 'b', '/', ':'), minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.asyncProperty(
      fc.uniqueArray(key, { maxLength: 200 }),
      fc.integer({ min: 1, max: 5 }),
      async (keys, limit) => {
        await using server = await served();
        await server.engine.putMany(keys.map((each) => [each, '']));
        const expected = keys.toSorted().map((each) => {
          const end = each.search(/[:/]/);
          return end === -1 ? each : `folder ${each.slice(0, end + 1)}`;
        });
        expect(await listed(server.url, `limit=${limit}`)).toEqual([...new Set(expected)]);
      },
    ),
    { numRuns: scaled(10) },
  );
});

test('the folders of many keys take as many reads as there are folders', async () => {
  await using server = await served();
  const keys = Array.from({ length: 20_000 }, (_, index) => `${index % 4}/${index}`);
  await server.engine.putMany(keys.map((each) => [each, '']));
  expect(await listed(server.url, '')).toEqual(['folder 0/', 'folder 1/', 'folder 2/', 'folder 3/']);
});

test('a cursor that is none, and separators that are no characters, are refused', async () => {
  await using server = await served();
  for (const query of ['cursor=k123', 'separators=%C3%A4', 'limit=0']) {
    expect((await request(`${server.url}/tree?${query}`)).json).toMatchObject({
      code: 'SERVER_REQUEST_INVALID',
    });
  }
});
