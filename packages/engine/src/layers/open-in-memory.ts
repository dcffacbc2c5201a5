/** An engine without a directory. Its data lasts until it is closed or garbage-collected. */
import { SEGMENT_SIZE_MAX, VolatileFileSystem } from '@htkv/storage/internal';

import { nodeEnvironment, type Environment } from '../base/environment.ts';
import type { StoreConfig } from '../config/store-config.ts';
import { SingleNodeEngine } from '../engine/single-node-engine.ts';

const MEBIBYTE = 1024 * 1024;
const SEGMENT_BYTES_MIN = MEBIBYTE;
/** The default of `historyBytes`. Tombstones and expired entries are kept for as many bytes of writes. */
const HISTORY_BYTES = 8 * MEBIBYTE;
/** The default of `historyBytes` on a disk. */
const HELD_BYTES = 1024 * MEBIBYTE;

export function openInMemory(config: Omit<StoreConfig, 'dataDir'> = {}): SingleNodeEngine {
  const node = nodeEnvironment();
  const { historyBytes, historyMs, maxSegmentSize, tombstoneGraceBy, tombstoneGraceMs } = config;
  // An option that is given has the same effect as in a directory, also on the defaults that depend on it.
  const hasHistoryOption = (historyBytes ?? historyMs ?? maxSegmentSize) !== undefined;
  const hasGraceOption = tombstoneGraceMs !== undefined || tombstoneGraceBy === 'commands';
  const engine = SingleNodeEngine.openSync(
    {
      ...config,
      dataDir: 'memory',
      ballastBytes: 0,
      historyBytes: hasHistoryOption ? historyBytes : HISTORY_BYTES,
      // The store is never opened again.
      emitSnapshotAfterCompaction: config.emitSnapshotAfterCompaction ?? false,
    },
    {
      ...node,
      hasOrigin: true,
      volatile: {
        segmentBytesMin: maxSegmentSize ?? SEGMENT_BYTES_MIN,
        segmentBytesMax: maxSegmentSize ?? SEGMENT_SIZE_MAX,
        heldBytes: heldBytesOf(config),
        graceBytes: hasGraceOption ? Infinity : HISTORY_BYTES,
      },
      fileSystem: new VolatileFileSystem(),
      startCommitThread: undefined,
      atExit: () => () => undefined,
      whenever: weakTimers(node.whenever),
    },
  );
  void engine.followClock();
  return engine;
}

/** An open watch may be as far behind as in a directory, where the bound of the log adds two segments to the history. */
function heldBytesOf({ historyBytes, historyMs, maxSegmentSize }: StoreConfig): number {
  if (maxSegmentSize !== undefined) return historyBytes ?? 16 * maxSegmentSize;
  return (historyMs === 0 ? 0 : (historyBytes ?? HELD_BYTES)) + 2 * SEGMENT_SIZE_MAX;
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
