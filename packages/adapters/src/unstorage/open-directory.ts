/**
 * `#htkv-open-directory` under the condition `node`: the only module of the driver that imports the engine.
 */
import { SingleNodeEngine } from '@htkv/engine';
import type { KvStore } from '@htkv/engine/store';

export async function openDirectory(dataDir: string): Promise<KvStore> {
  return SingleNodeEngine.open({ dataDir });
}
