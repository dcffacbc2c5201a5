/** The engine of a directory that `open`, a server or a namespace uses. */
import { nodeEnvironment } from '../base/environment.ts';
import type { StoreConfig } from '../config/store-config.ts';
import { SingleNodeEngine } from '../engine/single-node-engine.ts';

/**
 * As `SingleNodeEngine.open`, with two differences. A new store's sequences begin at a random number, so it refuses the positions
 * of others. And its time follows a clock that was set back.
 */
export async function openLocation(config: StoreConfig): Promise<SingleNodeEngine> {
  const engine = await SingleNodeEngine.open(config, { ...nodeEnvironment(), hasOrigin: true });
  await engine.followClock();
  return engine;
}
