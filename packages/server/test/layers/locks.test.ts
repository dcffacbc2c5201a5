/** Proves on every kind of store that the writes of lock holders never interleave, also when holders are killed or robbed of their lock. */
import { acquireLock } from '@htkv/coordination';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { errorCode, type KvStore } from '@htkv/engine';
import { expect, test } from 'vitest';

import { KINDS, openTwo } from './kinds-of-store.ts';

const text = new TextDecoder();

/** A store whose calls fail once it is cut, as those of a process that is gone. */
function mortal(store: KvStore): { readonly store: KvStore; readonly cut: () => void } {
  let isCut = false;
  const get = (target: KvStore, name: keyof KvStore): unknown => {
    const member: unknown = target[name];
    if (typeof member !== 'function') return member;
    return (...call: unknown[]): unknown =>
      isCut ? Promise.reject(new Error('killed')) : Reflect.apply(member, target, call);
  };
  return { store: new Proxy(store, { get }), cut: () => (isCut = true) };
}

test.for(KINDS)('on %s, a counter under a lock loses no increment, and tokens grow', async (kind) => {
  const stores = await openTwo(kind);
  await forSeeds(`locks on ${kind}`, 5, async (seed) => {
    const tokens: number[] = [];
    let increments = 0;
    const work = async (worker: number): Promise<void> => {
      for (let round = 0; round < 4; round += 1) {
        const fate = numberOf(`${seed} ${worker} ${round}`) % 8;
        const { store, cut } = mortal(stores[worker % 2]!);
        await using lock = await acquireLock(store, seed, { ttl: fate === 0 ? 300 : 60_000 });
        const count = Number(text.decode(await store.get(seed)));
        if (fate === 1) await store.delete(`locks/${seed}`);
        const isApplied = await lock.commit([{ type: 'set', key: seed, value: `${count + 1}` }]).then(
          ({ applied }) => applied,
          (error: unknown) => errorCode(error) !== 'COORDINATION_LOCK_LOST' && Promise.reject(error as Error),
        );
        if (isApplied) tokens[count] = lock.token;
        increments += Number(isApplied);
        if (fate === 0) cut();
      }
    };

    await Promise.all([0, 1, 2, 3].map(work));
    expect([Number(text.decode(await stores[0].get(seed))), tokens.length]).toEqual([increments, increments]);
    expect(tokens).toEqual([...new Set(tokens)].sort((one, other) => one - other));
    expect(increments).toBeGreaterThan(4);
  });
});
