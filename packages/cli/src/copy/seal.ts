/** The seal that `copy --finish` puts on its source, so that no write is acknowledged there that the target would lack. */
import { errorCode, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { encodeSeal, sealedFor } from '@htkv/engine/internal';
import {
  COPY_KEYS,
  copyUnfinished,
  countersAfter,
  FOR_COPY,
  isPostgresUrl,
  storeSealed,
} from '@htkv/store/internal';
import { counterOf, raiseCounter } from '@htkv/transfer/internal';

import { withPostgres, type PostgresLocation } from '../context/postgres-location.ts';
import { storeIdOf } from '../store/store-id.ts';
import { sourceOpen } from './copy-failures.ts';
import { COPY_MEMORY_BUDGET } from './copy-source.ts';
import { withTarget } from './copy-target.ts';

type Location = string | PostgresLocation;

interface Seal {
  /** Where the store has moved. */
  readonly target: string | undefined;
  readonly store: KvStore;
  readonly set: (target: string | undefined) => Promise<unknown>;
}

/** Resolves with whether the store had this seal already. Rejects with `ENGINE_SEALED` if it has another. */
export function seal(location: Location, target: string): Promise<boolean> {
  return withSeal(location, true, async (found) => {
    if (found.target === undefined) await found.set(target);
    else if (found.target !== target) throw storeSealed(found.target);
    return found.target !== undefined;
  });
}

/** Resolves with the location for which the store was sealed. If that `wasUsed`, the store skips the fencing tokens issued there. */
export function unseal(location: Location, wasUsed = false): Promise<string | undefined> {
  return withSeal(location, false, async ({ store, target, set }) => {
    if (target === undefined) return undefined;
    await set(undefined);
    // The versions of PostgreSQL follow its clock, in microseconds, so it is ahead of any target by itself.
    if (wasUsed && typeof location === 'string') {
      const now = Date.now();
      const version = Math.max(await counterOf(store), isPostgresUrl(target) ? 1000 * now : 0);
      await raiseCounter(store, countersAfter([{ sequence: 0, version }], 0, now).version);
    }
    return target;
  });
}

/** For a target whose source is gone, or that a program has written to. Resolves with whether it was unfinished. */
export function acceptUnfinished(to: Location): Promise<boolean> {
  return withTarget({ to, maxLogSize: undefined }, 'write', async (store) => {
    const marks = store.system(COPY_KEYS.system);
    return (
      (await marks.has(COPY_KEYS.unfinished)) && (await marks.delete(COPY_KEYS.unfinished)) === 'removed'
    );
  });
}

async function withSeal<Result>(
  location: Location,
  isSealing: boolean,
  use: (seal: Seal) => Promise<Result>,
): Promise<Result> {
  if (typeof location !== 'string') {
    const { sealOf, setSeal } = await import('@htkv/postgres/internal');
    return withPostgres(location, isSealing ? 'seal' : 'write', async (store) =>
      use({ store, target: await sealOf(store), set: (target) => setSeal(store, target) }),
    );
  }
  const config = {
    dataDir: location,
    createIfMissing: false,
    memoryBudget: COPY_MEMORY_BUDGET,
    expirySweepIntervalMs: 0,
    [FOR_COPY]: true,
  };
  const engine = await SingleNodeEngine.open(config).catch((error: unknown) => {
    throw isSealing && errorCode(error) === 'STORAGE_LOCKED' ? sourceOpen(location) : error;
  });
  try {
    const [storeId, marks] = [await storeIdOf(location, engine), engine.system(COPY_KEYS.system)];
    if (marks.has(COPY_KEYS.unfinished)) throw copyUnfinished(location);
    return await use({
      store: engine,
      target: sealedFor(marks.get(COPY_KEYS.seal), storeId),
      set: (target) =>
        target === undefined
          ? marks.delete(COPY_KEYS.seal)
          : marks.put(COPY_KEYS.seal, encodeSeal(storeId, target)),
    });
  } finally {
    await engine.close();
  }
}
