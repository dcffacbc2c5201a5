/**
 * The cluster's time is the highest in the log, so it stands still after the clock of a log server was ahead. A node that notices
 * this appends a reset, which all replicas apply at the same record.
 */
import { isResetDue } from '@htkv/engine/internal';

import { clusterFailure } from '../base/failure.ts';
import { CLOCK_RESET } from '../log/entry.ts';
import type { ClusterNode } from '../node/cluster-node.ts';

const CHECK_MS = 1_000;

export function followClock(node: ClusterNode): void {
  const { replica, tasks } = node;
  const isDue = (): boolean => isResetDue(replica.time, replica.time - replica.aheadMs);
  tasks.every(CHECK_MS, 'following the clock', async () => {
    if (!isDue()) return;
    // The log may already have a reset that this node has yet to apply.
    await node.barrier();
    if (!isDue()) return;
    const seconds = Math.round((await appendReset(node)) / 1_000);
    tasks.warn(`the cluster's time was ${seconds} s ahead of the log server's clock, and has been set back`);
  });
}

/** Resolves with the milliseconds that the time went back. */
export async function resetClock(node: ClusterNode): Promise<number> {
  await node.barrier();
  return node.replica.aheadMs === 0 ? 0 : appendReset(node);
}

async function appendReset({ replica, follower, tasks, timeoutMs }: ClusterNode): Promise<number> {
  const { aheadMs } = replica;
  await follower.append(CLOCK_RESET, tasks.now() + timeoutMs).catch((cause: unknown) => {
    throw clusterFailure('CLUSTER_OUTCOME_UNKNOWN', cause);
  });
  return aheadMs;
}
