/**
 * Switches read leases on for the cluster. The switch is in the member list, so it reaches every replica before the first lease
 * record does. It is never switched off.
 */
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Members } from './members.ts';

const CHECK_MS = 1_000;
/** Members that start at the same time need a moment, which is not worth a warning. */
const WARN_AFTER_CHECKS = 3;

/** Lets the node take leases as soon as the cluster allows them, and warns while it does not. */
export function useLeasesWhenAllowed(node: ClusterNode, members: Members, isMember: boolean): void {
  if (members.list.allowsLeases) return node.useLeases();
  let checks = 0;
  node.tasks.every(CHECK_MS, 'switching read leases on', async () => {
    if (isMember) await members.allowLeases();
    if (members.list.allowsLeases) node.useLeases();
    else if ((checks += 1) === WARN_AFTER_CHECKS)
      node.tasks.warn(
        'read leases cannot be enabled yet, so reads are slower; start a member node with CLUSTER_READ_LEASES=true',
      );
  });
}
