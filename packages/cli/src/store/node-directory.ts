/** The directory of a cluster's node may lack long values, which only other nodes or the cold tier keep. */
import { FOLLOWER_ONLY } from '@htkv/engine/internal';
import type { SingleNodeEngine } from '@htkv/engine';

import { usage } from '../terminal/failure.ts';

export function isNodeDirectory(engine: SingleNodeEngine): boolean {
  return engine.system(FOLLOWER_ONLY.system).has(FOLLOWER_ONLY.key);
}

export function valuesAtOtherNodes(): Error {
  return usage(
    'this directory belongs to a cluster node, and some values are on other ' +
      'nodes or in a bucket; pass the --url of a running node',
  );
}
