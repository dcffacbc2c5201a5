/** Proves that `POST /import` leaves no collection with wrong indexes, and takes no file whose end was lost. */
import { open } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { expect, test } from 'vitest';

interface User {
  readonly id: number;
  readonly email: string;
}

test('an export is imported only whole, and where its collection is absent', async () => {
  await using db = await open(':memory:');
  await using server = await serveStore({ store: db.store, port: 0, logLevel: 'silent' });
  const users = await db.collection('users', {
    key: ({ id }: User) => id,
    indexes: { email: { of: ({ email }: User) => email, unique: true } },
  });
  const post = async (body: string): Promise<[number, string]> => {
    const response = await fetch(`${server.url}/import`, { method: 'POST', body });
    return [response.status, await response.text()];
  };
  await users.put({ id: 1, email: 'a' });
  const exported = await (await fetch(`${server.url}/export`)).text();
  await users.put({ id: 1, email: 'b' });
  await users.put({ id: 2, email: 'a' });

  expect(await post(exported)).toEqual([400, expect.stringContaining('collections/users/')]);
  expect(await users.verify()).toEqual([]);
  await db.store.clear({ prefix: 'collections/users/' });
  const withoutDocument = exported.trimEnd().split('\n').slice(0, -1).join('\n');
  expect(await post(withoutDocument)).toEqual([400, expect.stringContaining('may be truncated')]);
  expect(await post(withoutDocument.replace(',"endOfExport":false', ''))).toEqual([
    400,
    expect.stringContaining('only a part of collections/users/'),
  ]);
  await db.store.clear({ prefix: 'collections/users/' });
  expect((await post(exported))[0]).toBe(200);
  expect(await users.values().toArray()).toEqual([{ id: 1, email: 'a' }]);
  expect(await post(`{"key":"a","value":"1"}\n${'\0'.repeat(50)}`)).toEqual([
    400,
    expect.stringContaining('zero bytes'),
  ]);
});
