/**
 * The cluster's time never goes back by itself, so it stands still after the clock of a log server was ahead. This warns of
 * that, and sets it back.
 */
import { clusterFailure } from '../base/failure.ts';
import { CLOCK_RESET } from '../log/entry.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Members } from './members.ts';
import { rollCall } from './roll-call.ts';

/** The clocks of log servers differ a little, which shows after each change of their leader. */
const WARN_FROM_MS = 10_000;
const CHECK_MS = 1_000;

export function watchClock({ replica, tasks }: ClusterNode): void {
  let hasWarned = false;
  tasks.every(CHECK_MS, 'watching the clock', () => {
    const isAhead = replica.aheadMs > WARN_FROM_MS;
    if (isAhead && !hasWarned) {
      const seconds = Math.round(replica.aheadMs / 1_000);
      tasks.warn(
        `the cluster's time is ${seconds} s ahead of the log server's clock, so no keys expire; ` +
          'run `htkvctl reset-clock --url URL`',
      );
    }
    hasWarned = isAhead;
  });
}

/** Resolves with the milliseconds that the time went back. */
export async function resetClock(node: ClusterNode, members: Members): Promise<number> {
  const { log, replica, follower, tasks, timeoutMs } = node;
  await node.barrier();
  const { aheadMs } = replica;
  if (aheadMs === 0) return 0;
  const { nodes } = members.list;
  const reports = await rollCall(log, replica.mark.index, nodes);
  const absent = nodes.filter((member) => !reports.some((each) => each.node === member));
  if (absent.length > 0)
    throw clusterFailure(
      'CLUSTER_CONFIG',
      `cannot reset the clock while members are stopped; start or remove ${absent.join(', ')}`,
    );
  await follower.append(CLOCK_RESET, tasks.now() + timeoutMs).catch((cause: unknown) => {
    throw clusterFailure('CLUSTER_OUTCOME_UNKNOWN', cause);
  });
  return aheadMs;
}
