/** The crash simulations prove that the engine keeps its durable sequence. Each write of `open` has to wait for that sequence. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { open } from '@htkv/open';
import { expect, onTestFinished, test, vi } from 'vitest';

/** No periodic sync makes a write durable by chance. */
const CONFIG = { fsyncIntervalMs: 60_000 };

test.for(['owner', 'guest'])('each write of the %s is durable when it resolves', async (role) => {
  const opening = vi.spyOn(SingleNodeEngine, 'open');
  onTestFinished(() => opening.mockRestore());
  const directory = freshDirectory();
  await using _ = await open(directory, CONFIG);
  const engine = await (opening.mock.results[0]!.value as Promise<SingleNodeEngine>);
  // Handles with different options do not share a connection.
  await using db = await open(directory, role === 'owner' ? CONFIG : { ...CONFIG, timeoutMs: 60_000 });
  const users = await db.collection('users', {
    key: (user: { id: number; name: string }) => user.id,
    indexes: { name: (user) => user.name },
  });
  const mails = db.queue<number>('mails');
  const writes = [
    () => db.put('a', 1),
    () => db.put('large', new Uint8Array(2 ** 20)),
    () => db.putMany([['b', 2]]),
    () => db.update('a', () => 3),
    () => db.delete('a'),
    () => db.clear(),
    () => users.add({ id: 1, name: 'a' }),
    () => users.put({ id: 1, name: 'b' }),
    () => users.putMany([{ id: 2, name: 'c' }]),
    () => users.update(1, () => ({ id: 1, name: 'd' })),
    () => users.delete(1),
    () => mails.add(1),
    () => db.transaction((tx) => Promise.all([users.in(tx).delete(2), mails.in(tx).add(2)])),
    () => db.lock('report', { ttl: 3_600_000 }),
  ];
  for (const write of writes) {
    const before = engine.latestSequence();
    await write();
    const latest = engine.latestSequence();
    expect(latest).toBeGreaterThan(before);
    expect([String(write), engine.commitLog.durableSequence]).toEqual([String(write), latest]);
  }
});
