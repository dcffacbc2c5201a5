/** Opens a node for the program, and prints what it waits for. Only this loads the code of clusters. */
import type { ClusterOptions, ClusterStore } from '@htkv/cluster';

import type { Surroundings } from './surroundings.ts';

export async function openCluster(options: ClusterOptions, { stderr }: Surroundings): Promise<ClusterStore> {
  const { ClusterStore } = await import('@htkv/cluster');
  let last: string | undefined;
  return ClusterStore.open({
    ...options,
    onWait: (reason) => {
      if (reason !== last) stderr.write(`waiting: ${reason}\n`);
      last = reason;
    },
    onWarning: (message) => void stderr.write(`warning: ${message}\n`),
  });
}
