/**
 * Proves on every kind of store that the writes of lock holders never interleave: also when holders and waiters are killed, when the
 * locks are cleared, and beside a holder who takes no ticket, as those of 0.3.0 and curl. And that waiters are served in order.
 */
import { acquireLock, type Lock } from '@htkv/coordination';
import { jitter, until } from '@htkv/development/real-time';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { errorCode, type KvStore } from '@htkv/engine';
import { expect, test } from 'vitest';

import { KINDS, openTwo } from './kinds-of-store.ts';
import { MortalStore } from './mortal-store.ts';

const text = new TextDecoder();

async function acquireWithoutTicket(
  store: KvStore,
  name: string,
): Promise<Pick<Lock, 'token' | 'commit' | 'release'>> {
  const key = `locks/${name}`;
  let ifVersion: number | undefined;
  await until(async () => {
    [ifVersion] = (await store.commit([{ type: 'set', key, value: 'curl', ifAbsent: true }])).versions;
    return ifVersion !== undefined;
  });
  return {
    token: ifVersion!,
    commit: (commands) => store.commit(commands, { conditions: [{ key, version: ifVersion }] }),
    release: async () => void (await store.delete(key, { ifVersion })),
  };
}

test.for(KINDS)('on %s, a counter under a lock loses no increment, and tokens grow', async (kind) => {
  const stores = await openTwo(kind);
  await forSeeds(`locks on ${kind}`, 3, async (seed) => {
    const tokens: number[] = [];
    let increments = 0;
    const take = async (store: MortalStore, fate: number, hasTicket: boolean): Promise<void> => {
      const leaving = new AbortController();
      const { signal } = leaving;
      if (fate === 3) void jitter(5).then(() => leaving.abort());
      const ttl = fate === 0 || fate === 4 ? 300 : 60_000;
      if (fate === 4) void jitter(10).then(() => store.close());
      const lock = await (hasTicket
        ? acquireLock(store, seed, { ttl, signal })
        : acquireWithoutTicket(store, seed));
      try {
        const count = Number(text.decode(await store.get(seed)));
        if (fate === 1) await store.delete(`locks/${seed}`);
        if (fate === 2) await store.clear({ prefix: 'locks/' });
        const { applied } = await lock.commit([{ type: 'set', key: seed, value: `${count + 1}` }]);
        if (applied) tokens[count] = lock.token;
        increments += Number(applied);
        if (fate === 0) await store.close();
      } finally {
        await lock.release();
      }
    };
    const work = async (worker: number): Promise<void> => {
      for (let round = 0; round < 4; round += 1) {
        const hasTicket = worker !== 0;
        const fate = hasTicket && round > 0 ? numberOf(`${seed} ${worker} ${round}`) % 12 : -1;
        await take(new MortalStore(stores[worker % 2]!), fate, hasTicket).catch((error: Error) => {
          expect(error.name === 'AbortError' ? 'CLIENT_CLOSED' : errorCode(error)).toMatch(
            /^(CLIENT_CLOSED|COORDINATION_LOCK_LOST)$/,
          );
        });
      }
    };

    await Promise.all([0, 1, 2, 3, 4].map(work));
    expect([Number(text.decode(await stores[0].get(seed))), tokens.length]).toEqual([increments, increments]);
    expect(tokens).toEqual([...new Set(tokens)].sort((one, other) => one - other));
    expect(increments).toBeGreaterThan(2);
  });
});

test.for(KINDS)('on %s, waiters are served in order, past one who died and one who left', async (kind) => {
  const stores = await openTwo(kind);
  const holder = await acquireLock(stores[0], 'job', { ttl: 60_000 });
  const served: number[] = [];
  const leaving = new AbortController();
  const processes = [0, 1, 2, 3, 4].map((index) => new MortalStore(stores[index % 2]!));
  const waiting: Promise<unknown>[] = [];
  for (const [index, store] of processes.entries()) {
    const acquiring = acquireLock(store, 'job', {
      ttl: 60_000,
      signal: index === 3 ? leaving.signal : undefined,
    });
    waiting.push(acquiring.then((lock) => (served.push(index), lock.release())).catch(() => undefined));
    await until(async () => (await stores[0].count({ prefix: 'locks/.waiting/' })) > index);
  }
  await processes[1]!.close();
  leaving.abort();
  await holder.release();
  await (await acquireLock(stores[0], 'job')).release();
  expect(served).toEqual([0, 2, 4]);
  await Promise.all(waiting);
  expect(await stores[0].count({ prefix: 'locks/' })).toBe(0);
});
