/** Opens the engines or the store that the options of a storage name. */
import type { Backing } from '../backing/backing.ts';
import { EngineFolder } from '../backing/engine-folder.ts';
import { OpenStore } from '../backing/open-store.ts';
import type { StorageOptions } from '../settings/storage-options.ts';

export async function openBacking({ dataDir, store, engine }: StorageOptions): Promise<Backing> {
  if (store !== undefined) return new OpenStore(store);
  return dataDir === undefined ? EngineFolder.inMemory(engine) : EngineFolder.open(dataDir, engine);
}
