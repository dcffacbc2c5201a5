/** A module that opens a store and may be loaded more than once. */
import { workerData } from 'node:worker_threads';
import { SingleNodeEngine } from '@htkv/engine';

const kept = globalThis as { store?: SingleNodeEngine };
export const store: SingleNodeEngine = (kept.store ??= SingleNodeEngine.openSync({
  dataDir: String(workerData),
}));
