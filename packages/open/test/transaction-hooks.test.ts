/** With the engine in this thread, a layer reads and commits without waiting. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { open } from '@htkv/open';
import type { StoreHooks, TransactionHooks } from '@htkv/store/internal';
import { expect, test } from 'vitest';

test.for(['memory', 'a directory'])('in %s, reads and commits are decided in the call', async (location) => {
  await using db = await open(location === 'memory' ? ':memory:' : freshDirectory(), { ballastBytes: 0 });
  const [key, other, value] = [Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)];
  const committed = db.store.commit([{ type: 'set', key, value }]);
  expect((db.store as StoreHooks).freeLocalStore!.readEntry(key)?.value).toEqual(value);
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
