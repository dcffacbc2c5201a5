/** An engine without a directory. Its data lasts until it is closed or garbage-collected. */
import { VolatileFileSystem } from '@htkv/storage/internal';

import { nodeEnvironment, type Environment } from '../base/environment.ts';
import type { StoreConfig } from '../config/store-config.ts';
import { SingleNodeEngine } from '../engine/single-node-engine.ts';

export function openInMemory(config: Omit<StoreConfig, 'dataDir'> = {}): SingleNodeEngine {
  const node = nodeEnvironment();
  return SingleNodeEngine.openSync(
    { ...config, dataDir: 'memory', ballastBytes: 0 },
    {
      ...node,
      fileSystem: new VolatileFileSystem(),
      startCommitThread: undefined,
      atExit: () => () => undefined,
      whenever: weakTimers(node.whenever),
    },
  );
}

/** Timers whose tasks are reachable only through the returned function, so that they do not keep an abandoned engine in memory. */
function weakTimers(whenever: Environment['whenever']): Environment['whenever'] {
  const tasks = new Set<() => void>();
  return (delayMs, task) => {
    const run = (): void => {
      tasks.delete(run);
      task();
    };
    tasks.add(run);
    const cancel = whenever(delayMs, callerOf(new WeakRef(run)));
    return () => {
      tasks.delete(run);
      cancel();
    };
  };
}

/** A separate function, so that the closure captures nothing else. */
function callerOf(task: WeakRef<() => void>): () => void {
  return () => task.deref()?.();
}
