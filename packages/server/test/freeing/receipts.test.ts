/** Proves that the writes of clients apply once at the memory limit and in a full index, although they add no key of their own. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { Resources } from '@htkv/development/resources';
import { rejectionOf, resultOf } from '@htkv/development/results';
import { serveStore } from '@htkv/server';
import { openShared, type SharedStore } from '@htkv/shared-store';
import { expect, test } from 'vitest';

import { fakedMemory } from '../faked-memory.ts';
import { limitIndex } from './limits.ts';

const CELLS = 4096;
const KEYS_MAX = Math.floor(0.8 * CELLS);

async function fullStores({ use }: Resources): Promise<{ owner: SharedStore; guest: SharedStore }> {
  const memory = fakedMemory();
  const options = { dataDir: freshDirectory(), memoryBudget: 2 ** 22, durability: 'os' } as const;
  const [owner, guest] = [use(await openShared(options)), use(await openShared(options))];
  await owner.put('0', '');
  memory.refused = ['keys'];
  for (let key = 1; (await rejectionOf(owner.put(`${key}`, new Uint8Array(10_000)))) === undefined; key += 1);
  return { owner, guest };
}

/** Overwrites the key `0`. Returns true or the status, and whether the response is a replay. */
async function put(url: string, name: string, body: string): Promise<unknown[]> {
  const response = await fetch(`${url}/values/0`, {
    method: 'PUT',
    body,
    headers: { 'idempotency-key': name },
  });
  return [response.ok || response.status, response.headers.get('idempotency-replayed')];
}

test.for(['owner', 'guest'] as const)('a server over the %s replays a repeated request', async (role) => {
  await using resources = new Resources();
  const stores = await fullStores(resources);
  const { url } = resources.use(await serveStore({ store: stores[role], port: 0, logLevel: 'silent' }));
  expect([
    await put(url, 'a', 'first'),
    await put(url, 'b', 'second'),
    await put(url, 'a', 'first'),
    await put(url, 'a', 'other'),
  ]).toEqual([
    [true, null],
    [true, null],
    [true, 'true'],
    [422, null],
  ]);
  expect(await stores.owner.getString('0')).toBe('second');
  const kept = await stores.owner.system('http/answer').keys().toArray();
  expect(kept.map((key) => Buffer.from(key).toString()[0])).toEqual(['~', '~']);
});

// A guest's request takes four cells: its mark, and the receipts of three commits. Each offset runs out at another of them.
test.for([0, 1, 2, 3])(
  'a server over a guest overwrites while the index fills, offset %i',
  async (offset) => {
    await using resources = new Resources();
    limitIndex(CELLS);
    const options = { dataDir: freshDirectory(), memoryBudget: 2 ** 22, durability: 'os' } as const;
    const [owner, guest] = [
      resources.use(await openShared(options)),
      resources.use(await openShared(options)),
    ];
    const { url } = resources.use(await serveStore({ store: guest, port: 0, logLevel: 'silent' }));
    await owner.putMany(Array.from({ length: KEYS_MAX - 20 - offset }, (_, key) => [`${key}`, ''] as const));
    for (let index = 0; index < 10; index += 1) {
      const send = (): Promise<unknown[]> => put(url, `${index}`, 'value');
      expect([await send(), await send()]).toEqual([
        [true, null],
        [true, 'true'],
      ]);
    }
    expect(await resultOf(owner.put('new', ''))).toBe('STORAGE_FULL');
  },
);
