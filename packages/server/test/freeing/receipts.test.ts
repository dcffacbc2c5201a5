/** Proves that the writes of clients apply once at the memory limit, although they add no key of their own. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { Resources } from '@htkv/development/resources';
import { rejectionOf } from '@htkv/development/results';
import { serveStore } from '@htkv/server';
import { openShared, type SharedStore } from '@htkv/shared-store';
import { expect, test } from 'vitest';

import { fakedMemory } from '../faked-memory.ts';

async function fullStores({ use }: Resources): Promise<{ owner: SharedStore; guest: SharedStore }> {
  const memory = fakedMemory();
  const options = { dataDir: freshDirectory(), memoryBudget: 2 ** 22, durability: 'os' } as const;
  const [owner, guest] = [use(await openShared(options)), use(await openShared(options))];
  await owner.put('0', '');
  memory.refused = ['keys'];
  for (let key = 1; (await rejectionOf(owner.put(`${key}`, new Uint8Array(10_000)))) === undefined; key += 1);
  return { owner, guest };
}

test.for(['owner', 'guest'] as const)('a server over the %s replays a repeated request', async (role) => {
  await using resources = new Resources();
  const stores = await fullStores(resources);
  const { url } = resources.use(await serveStore({ store: stores[role], port: 0, logLevel: 'silent' }));
  const put = async (name: string, body: string): Promise<unknown[]> => {
    const response = await fetch(`${url}/values/0`, {
      method: 'PUT',
      body,
      headers: { 'idempotency-key': name },
    });
    return [response.ok || response.status, response.headers.get('idempotency-replayed')];
  };
  expect([
    await put('a', 'first'),
    await put('b', 'second'),
    await put('a', 'first'),
    await put('a', 'other'),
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
