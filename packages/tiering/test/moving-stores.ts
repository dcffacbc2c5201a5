/** Stores whose values are all offloaded after each write, or move out and back under the calls of a test. */
import { errorCode, type KvStore } from '@htkv/engine';
import type { TieredStore } from '@htkv/tiering';
import { onTestFinished } from 'vitest';

import { TrialTier } from './trial-tier.ts';

/** Makes the store of a test from tiered ones. */
export interface Shape {
  readonly stores: number;
  /** The store below each tier; an engine unless given. */
  readonly below?: (trial: TrialTier) => KvStore | Promise<KvStore>;
  readonly make: (stores: readonly TieredStore[]) => KvStore | Promise<KvStore>;
}

/** What has moved in all tests of a suite. */
export interface Moves {
  moved: number;
  returned: number;
  /** Why the moving of each test ended. */
  readonly ends: Set<unknown>;
}

/** Calls `move` after each commit of `store`, before its caller continues. */
function afterCommits(store: KvStore, move: () => Promise<unknown>): void {
  for (const name of ['commit', 'put', 'delete', 'clear'] as const) {
    const call = store[name].bind(store) as (...words: unknown[]) => Promise<unknown>;
    Object.assign(store, {
      [name]: async (...words: unknown[]) => {
        const result = await call(...words);
        await move();
        return result;
      },
    });
  }
}

export async function coldStore({ stores, below, make }: Shape, moves: Moves): Promise<KvStore> {
  const cold = async (): Promise<TieredStore> => {
    const trial = new TrialTier();
    onTestFinished(() => trial.close());
    const held = (await below?.(trial)) ?? trial.engine;
    const store = await trial.open({ keep: [], returnAtRead: 0 }, held);
    afterCommits(held, async () => {
      moves.moved += (await store.tier.migrate(0)).values;
    });
    return store;
  };
  return make(await Promise.all(Array.from({ length: stores }, cold)));
}

export async function movingStore({ stores, below, make }: Shape, moves: Moves): Promise<KvStore> {
  return make(await Promise.all(Array.from({ length: stores }, () => moving(moves, below))));
}

async function moving(moves: Moves, below: Shape['below']): Promise<TieredStore> {
  const trial = new TrialTier();
  const held = (await below?.(trial)) ?? trial.engine;
  const store = await trial.open({ keep: [], keepGarbageMs: 0, returnAtRead: 1, objectBytes: 1000 }, held);
  let round = Promise.withResolvers<void>();
  let commits = 0;
  // Every other writer waits until values have moved, so that the calls meet them in every state.
  afterCommits(held, async () => {
    commits += 1;
    if (commits % 2 === 0) await round.promise;
  });
  const ended = (async (): Promise<void> => {
    for (let rounds = 1; ; rounds += 1) {
      moves.moved += (await store.tier.migrate(0)).values;
      await store.tier.collectGarbage();
      if (rounds % 3 === 0) moves.returned += await store.tier.fetchAll();
      round.resolve();
      round = Promise.withResolvers();
    }
  })().catch((error: unknown) => {
    round.resolve();
    return errorCode(error);
  });
  onTestFinished(async () => {
    await store.close();
    moves.ends.add(await ended);
    await trial.close();
  });
  return store;
}
