/** Opens a node for the program, and prints what it waits for. Only this loads the code of clusters. */
import type { ClusterOptions, ClusterStore } from '@htkv/cluster';

import { openAtAnySize } from './open-engine.ts';
import type { Surroundings } from './surroundings.ts';

export async function openCluster(options: ClusterOptions, { stderr }: Surroundings): Promise<ClusterStore> {
  const { ClusterStore } = await import('@htkv/cluster');
  const onWarning = (message: string): void => void stderr.write(`warning: ${message}\n`);
  let last: string | undefined;
  const onWait = (reason: string): void => {
    if (reason !== last) stderr.write(`waiting: ${reason}\n`);
    last = reason;
  };
  return openAtAnySize(options.engine ?? {}, onWarning, (engine) =>
    ClusterStore.open({ ...options, engine, onWait, onWarning }),
  );
}
