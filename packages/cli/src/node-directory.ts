/** The directory of a cluster's node may lack long values, which only other nodes keep. */
import type { SingleNodeEngine } from '@htkv/engine';

import { usage } from './failure.ts';

export function isNodeDirectory(engine: SingleNodeEngine): boolean {
  return engine.system('follower').has('only');
}

export function valuesAtOtherNodes(): Error {
  return usage(
    'this directory of a node lacks values that other nodes keep: expected --url with the address of a node',
  );
}
