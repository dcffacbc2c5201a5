/** The engine of a directory that `open`, a server, a namespace, an adapter or `htkvctl` uses. */
import { nodeEnvironment } from '../base/environment.ts';
import type { StoreConfig } from '../config/store-config.ts';
import { SingleNodeEngine } from '../engine/single-node-engine.ts';

/** As {@link openWithOrigin}, and the store's time follows a clock that was set back. */
export async function openLocation(config: StoreConfig): Promise<SingleNodeEngine> {
  const engine = await openWithOrigin(config);
  await engine.followClock();
  return engine;
}

/** As `SingleNodeEngine.open`, but a new store's sequences begin at a random number, so it refuses the positions of others. */
export function openWithOrigin(config: StoreConfig): Promise<SingleNodeEngine> {
  return SingleNodeEngine.open(config, { ...nodeEnvironment(), hasOrigin: true });
}
