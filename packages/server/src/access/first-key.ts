/**
 * Notices the first API key of a cluster, also if it is made at another node. Else a node that got no request while the key existed
 * would still let its machine do everything after the key is revoked.
 */
import type { ClusterStore } from '@htkv/cluster';
import { AUTH_KEYS } from '@htkv/store/internal';

import type { AccessControl } from './access-control.ts';

/** Closes `access` when a key is written after the position `since`. Returns what ends the waiting. */
export function closeAtFirstKey(cluster: ClusterStore, access: AccessControl, since: number): () => void {
  const keys = cluster.replica.watch({ prefix: AUTH_KEYS.apiKeys, since });
  const end = (): void => void keys.return();
  // A watch that has failed may have missed a key.
  void keys
    .next()
    .then(
      ({ done }) => done !== true && access.close(),
      () => access.close(),
    )
    .finally(end);
  return end;
}
