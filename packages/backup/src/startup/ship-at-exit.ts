/** Ships the last writes of a thread that runs out of work without closing its store. */
import { nodeEnvironment } from '@htkv/engine';

import {
  closeTimeoutOf,
  incomplete,
  reporterOf,
  type ClaimingBackup,
  type ContinuousBackupOptions,
} from '../ship/continuous-backup.ts';
import { flushWithin } from '../ship/flush-within.ts';

/** Each flush causes another `beforeExit`. The second one ships what the program's own listeners have written. */
const FLUSHES = 2;

/** They share one listener, because Node warns of more than ten. */
const tasks = new Set<() => Promise<void>>();

/** Returns a function that cancels it. */
export function shipAtExit(backup: ClaimingBackup, { onFailure }: ContinuousBackupOptions): () => void {
  let flushes = 0;
  const cancel = (): void => {
    tasks.delete(task);
    if (tasks.size === 0) process.off('beforeExit', runTasks);
  };
  const flush = (): Promise<void> => (tasks.has(task) ? backup.flush() : Promise.resolve());
  const task = async (): Promise<void> => {
    const failure = await flushWithin(flush, closeTimeoutOf({}), nodeEnvironment());
    if (!tasks.has(task)) return;
    flushes += 1;
    if (failure !== undefined || flushes === FLUSHES) cancel();
    if (failure === undefined) return flushes === FLUSHES ? backup.vacate() : undefined;
    reporterOf(onFailure, nodeEnvironment())(incomplete(failure));
    // A request that hangs would keep the process alive.
    await backup.close({ timeoutMs: 0 }).catch(() => undefined);
  };
  if (tasks.size === 0) process.on('beforeExit', runTasks);
  tasks.add(task);
  return cancel;
}

function runTasks(): void {
  for (const task of tasks) void task();
}
