/** What a node uses of the machine it runs on. Only simulations replace it. */
import { rmdirSync } from 'node:fs';

import { nodeEnvironment, type Environment } from '@htkv/engine';
import { move, retried } from '@htkv/engine/internal';

export interface ClusterEnvironment extends Environment {
  /** Renames a file within one device. Durable once both directories are synced. */
  readonly moveFile: (source: string, target: string) => void;
  /** Removes an empty directory. */
  readonly removeDirectory: (path: string) => void;
}

/** The real machine. */
export function clusterEnvironment(): ClusterEnvironment {
  return { ...nodeEnvironment(), moveFile: move, removeDirectory: (path) => retried(() => rmdirSync(path)) };
}
