/** What the layers may do with the keys of an engine beyond `KvStore`. */
import { spareMemoryOf } from '@htkv/storage/internal';
import type { KvStore } from '@htkv/store';
import { PLAIN_BACKEND, skipInSlices, type Backend } from '@htkv/store/internal';

import type { EngineContext } from './engine-context.ts';

export function engineBackend(keys: KvStore, { config, environment, store }: EngineContext): Backend {
  return {
    ...PLAIN_BACKEND,
    directory: environment.volatile === undefined ? config.dataDir : undefined,
    spareMemoryBytes: () => spareMemoryOf(store),
    skip: async (range) => skipInSlices(keys, range),
  };
}
