/** The store of a server whose unused values live in object storage: a tiered store, with the calls of its engine. */
import { errorCode, type KvStore, type SingleNodeEngine } from '@htkv/engine';
import { emitWarning } from '@htkv/store/internal';
import {
  TieredStore,
  type S3Options,
  type TieringOptions,
  type TierSettings as Settings,
} from '@htkv/tiering';

import type { ServedStore } from '../base/served-store.ts';

/** A bucket for values that are not used, and when they go there. As plain data, for the threads of a server. */
export type TierSettings = S3Options & Settings;

export function openTieredStore(store: KvStore, options: TieringOptions): Promise<TieredStore> {
  return TieredStore.open(store, { onFailure, ...options });
}

export async function openTier(engine: SingleNodeEngine, options: TieringOptions): Promise<ServedStore> {
  const store = await openTieredStore(engine, options);
  const calls = {
    checkpoint: () => engine.checkpoint(),
    commitSync: engine.commitSync.bind(engine),
    durable: (sequence: number) => engine.durable(sequence),
    flush: () => engine.flush(),
    latestSequence: () => engine.latestSequence(),
    latestVersion: () => engine.latestVersion(),
    runCompactionNow: () => engine.runCompactionNow(),
    stats: () => engine.stats(),
    takeSnapshot: engine.takeSnapshot.bind(engine),
  };
  Object.defineProperty(store, 'coldReads', { get: () => engine.coldReads });
  return Object.assign(store, calls);
}

/** Finds a wrong setting at the start, and not at the first job. Nothing waits for it: what is on disk is served meanwhile. */
export function probeBucket({ tier }: Pick<ServedStore, 'tier'>, warn: (message: string) => void): void {
  tier?.reach().catch((error: Error) => {
    if (errorCode(error) !== 'TIERING_CLOSED') warn(`cannot offload values to the bucket: ${error.message}`);
  });
}

/** The server's log has the failures of jobs, from `tier.stats()`. A failure to store a setting is not among them. */
function onFailure(error: Error): void {
  const code = errorCode(error);
  if (code?.startsWith('TIERING_') !== true) emitWarning(code, `the cold tier has failed: ${error.message}`);
}
