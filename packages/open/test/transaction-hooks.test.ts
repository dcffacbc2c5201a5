/** With the engine in this thread, a layer reads and commits without waiting. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { open } from '@htkv/open';
import { backendOf, type TransactionHooks } from '@htkv/store/internal';
import { expect, test } from 'vitest';

test.for(['memory', 'a directory'])('in %s, reads and commits are decided in the call', async (location) => {
  await using db = await open(location === 'memory' ? ':memory:' : freshDirectory(), { ballastBytes: 0 });
  const [key, other, value] = [Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)];
  const committed = db.store.commit([{ type: 'set', key, value }]);
  expect(backendOf(db.store).local()!.readEntry(key)?.value).toEqual(value);
  await committed;
  await db.store.transaction(async (tx) => {
    const hooks = tx as unknown as Required<TransactionHooks>;
    expect([hooks.readEntry(key), hooks.readEntry(other)]).toMatchObject([{ value }, undefined]);
    hooks.writeOwned(key, undefined);
    hooks.writeOwned(other, value, { ttl: 60_000 });
    expect([hooks.readEntry(key), hooks.readEntry(other)]).toMatchObject([undefined, { value }]);
    const read = tx.get(other);
    expect(read).toBeInstanceOf(Promise);
    expect(await read).not.toBe(value);
  });
  expect([await db.store.has(key), await db.store.getEntry(other)]).toMatchObject([
    false,
    { value, expiresAt: expect.any(Number) as number },
  ]);
});

test('the indexes of a transaction are an ordinary object, however they are first used', async () => {
  await using db = await open(':memory:');
  const names = ['name', 'constructor', '__proto__'];
  const indexes = Object.fromEntries(names.map((name) => [name, (user: { name: string }) => user.name]));
  const [users, others] = [await db.collection('users', { indexes }), await db.collection('others')];
  await users.put({ name: 'Ada' });
  const uses: ((by: object) => string[])[] = [
    (by) => Object.keys({ ...by }),
    (by) => Object.keys(Object.freeze(by)),
    (by) => names.filter((name) => name in by),
    (by) => names.filter((name) => Object.hasOwn(by, name)),
    (by) => names.filter((name) => 'page' in Reflect.get(by, name)),
  ];
  for (const use of uses)
    await db.transaction(async (tx) => {
      expect(use(users.in(tx).by)).toEqual(names);
      expect(Object.keys(others.in(tx).by)).toEqual([]);
      for (const index of Object.values(users.in(tx).by))
        expect(await index.get('Ada')).toEqual({ name: 'Ada' });
    });
});
