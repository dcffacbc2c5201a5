/** What the layers may do with the keys of an engine beyond `KvStore`. */
import { spareMemoryOf } from '@htkv/storage/internal';
import type { KvStore } from '@htkv/store';
import { PLAIN_BACKEND, skipInSlices, type Backend } from '@htkv/store/internal';

import { EngineState } from '../read/engine-state.ts';
import type { ReadContext } from '../read/entry-source.ts';
import type { EngineContext } from './engine-context.ts';

export function engineBackend(keys: KvStore, reads: ReadContext, engine: EngineContext): Backend {
  const { config, environment, store } = engine;
  return {
    ...PLAIN_BACKEND,
    directory: environment.volatile === undefined ? config.dataDir : undefined,
    spareMemoryBytes: () => spareMemoryOf(store),
    holdState: () => new EngineState(reads, engine),
    skip: async (range) => skipInSlices(keys, range),
  };
}
