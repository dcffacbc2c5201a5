/**
 * Switches read leases on for the cluster, once no node of 0.3.0 is left: that release would not wait for holders. The switch is
 * in the member list, so it reaches every replica before the first lease record does. It is never switched off.
 */
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Members } from './members.ts';
import { rollCall } from './roll-call.ts';

const CHECK_MS = 1_000;
/** A node that restarts misses a few roll calls, which is not worth a warning. */
const WARN_AFTER_CHECKS = 3;

/** Lets the node take leases as soon as the cluster allows them, and warns while it does not. */
export function useLeasesWhenAllowed(node: ClusterNode, members: Members, isMember: boolean): void {
  if (members.list.allowsLeases) return node.useLeases();
  let last = { obstacle: '', checks: 0 };
  node.tasks.every(CHECK_MS, 'switching read leases on', async () => {
    const obstacle = members.list.allowsLeases ? undefined : await switchOn(node, members, isMember);
    if (members.list.allowsLeases) return node.useLeases();
    if (obstacle === undefined) return;
    last = { obstacle, checks: obstacle === last.obstacle ? last.checks + 1 : 1 };
    if (last.checks === WARN_AFTER_CHECKS)
      node.tasks.warn(`read leases cannot be enabled yet, so reads are slower; ${obstacle}`);
  });
}

/** Resolves with what has to happen first, if anything. */
async function switchOn(node: ClusterNode, members: Members, isMember: boolean): Promise<string | undefined> {
  if (!isMember) return 'start a member node with CLUSTER_READ_LEASES=true';
  const { nodes, version } = members.list;
  // Waits for all responses, since a node that was removed may still be serving.
  const reports = await rollCall(node.log, 0);
  const outdated = reports.filter(({ knowsLeases }) => knowsLeases !== true).map((each) => each.node);
  if (outdated.length > 0)
    return `upgrade these nodes, which run version 0.3.0: ${outdated.sort().join(', ')}`;
  const absent = nodes.filter((member) => !reports.some((each) => each.node === member));
  if (absent.length > 0)
    return `start or remove these absent members, which may still run version 0.3.0: ${absent.join(', ')}`;
  await members.allowLeases(version);
  return undefined;
}
