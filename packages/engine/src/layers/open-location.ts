/** The engine of a directory that `open`, a server or a namespace uses. */
import { nodeEnvironment } from '../base/environment.ts';
import type { StoreConfig } from '../config/store-config.ts';
import { SingleNodeEngine } from '../engine/single-node-engine.ts';

/** As `SingleNodeEngine.open`, but a new store's sequences begin at a random number, so it refuses the positions of others. */
export function openLocation(config: StoreConfig): Promise<SingleNodeEngine> {
  return SingleNodeEngine.open(config, { ...nodeEnvironment(), hasOrigin: true });
}
