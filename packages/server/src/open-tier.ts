/** The store of a server whose unused values live in object storage: a tiered store, with the calls of its engine. */
import type { SingleNodeEngine } from '@htkv/engine';
import { TieredStore, type S3Credentials, type S3Options, type TieringOptions } from '@htkv/tiering';

import type { ServedStore } from './served-store.ts';

/** A bucket for values that are not used, and when they go there. As plain data, for the threads of a server. */
export type TierSettings = Omit<S3Options, 'credentials'> & {
  readonly credentials: S3Credentials;
  readonly migrationAgeMs: number | undefined;
  readonly diskBytesMax: number | undefined;
};

export async function openTier(engine: SingleNodeEngine, options: TieringOptions): Promise<ServedStore> {
  const store = await TieredStore.open(engine, options);
  const calls = {
    checkpoint: () => engine.checkpoint(),
    commitSync: engine.commitSync.bind(engine),
    durable: (sequence: number) => engine.durable(sequence),
    flush: () => engine.flush(),
    latestSequence: () => engine.latestSequence(),
    latestVersion: () => engine.latestVersion(),
    runCompactionNow: () => engine.runCompactionNow(),
    stats: () => engine.stats(),
    takeSnapshot: () => engine.takeSnapshot(),
  };
  Object.defineProperty(store, 'coldReads', { get: () => engine.coldReads });
  return Object.assign(store, calls);
}
