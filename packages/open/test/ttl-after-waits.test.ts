/** Proves that a `ttl` is not used up while a transaction or an update waits. */
import { SingleNodeEngine } from '@htkv/engine';
import { open } from '@htkv/open';
import { expect, onTestFinished, test, vi } from 'vitest';

const TTL = { ttl: 2000 };
const times = <Result>(length: number, make: (index: number) => Result): Result[] =>
  Array.from({ length }, (_, index) => make(index));

const mockedNow = (): number => vi.getMockedSystemTime()!.getTime();

/** Stops the clock, and returns a function that lets more than the `ttl` pass. */
function stoppedClock(): () => void {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  return () => void vi.setSystemTime(mockedNow() + 2500);
}

test.for(['awaited', 'not awaited', 'last'])(
  'a transaction waits for its turn; its read is %s',
  async (read) => {
    const pass = stoppedClock();
    await using db = await open(':memory:');
    const watch = db.watch();
    const burst = times(20, (index) =>
      db.transaction(async (tx) => {
        if (read === 'awaited') await tx.has('other');
        if (read === 'not awaited') void tx.has('other');
        await tx.put(['code', index], 'secret', TTL);
        await tx.has('other');
        if (index === 0) pass();
      }),
    );
    await Promise.all(burst);
    expect(await db.count()).toBe(20);
    let count = 0;
    for await (const change of watch) {
      expect(change).toMatchObject({ type: 'set', expiresAt: change.timestamp + TTL.ttl });
      if ((count += 1) === 20) break;
    }
  },
);

test('documents and their index entries expire together, however long the callback takes', async () => {
  const pass = stoppedClock();
  await using db = await open(':memory:');
  const sessions = await db.collection('sessions', {
    key: ({ id }: { id: number; user: string }) => id,
    indexes: { user: ({ user }) => user },
    ...TTL,
  });
  await db.transaction(async (tx) => {
    await sessions.in(tx).put({ id: 1, user: 'a' });
    pass();
    await sessions.in(tx).update(2, (session) => session, { initial: { id: 2, user: 'a' } });
    await tx.put('at once', 1, { ttl: 0 });
    expect(await tx.has('at once')).toBe(false);
    pass();
  });
  expect([await sessions.count(), await sessions.by.user.count()]).toEqual([2, 2]);
  pass();
  expect([await sessions.count(), await sessions.by.user.count()]).toEqual([0, 0]);
});

test("an engine's transaction commits the expiry time that it has read back", async () => {
  const pass = stoppedClock();
  await using engine = await SingleNodeEngine.open();
  const seen = await engine.transaction((tx) => {
    tx.put('read', '', TTL);
    pass();
    const { expiresAt } = tx.getEntry('read')!;
    expect(expiresAt).toBe(mockedNow() + TTL.ttl);
    tx.put('unread', '', TTL);
    vi.setSystemTime(mockedNow() + 1000);
    return expiresAt!;
  });
  expect(['read', 'unread'].map((key) => engine.getEntry(key)?.expiresAt)).toEqual([seen, seen + 1000]);
});

test('an update of bytes waits behind another', async () => {
  const pass = stoppedClock();
  await using db = await open(':memory:');
  await db.store.put('key', 'old');
  await Promise.all([db.store.update('key', () => (pass(), 'first')), db.store.update('key', 'second', TTL)]);
  expect((await db.store.getEntry('key'))?.expiresAt).toBe(mockedNow() + TTL.ttl);
});
