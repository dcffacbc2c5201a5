/** What an engine uses of the machine it runs on. Only tests and simulations replace it. */
import { randomBytes } from 'node:crypto';

import { CommitThread, NodeFileSystem, type FileSystem, type StartCommitRunner } from '@htkv/storage';
import { hasThreadBacklog } from '@htkv/storage/internal';
import { realTime } from '@htkv/store/internal';

export interface Environment {
  readonly fileSystem: FileSystem;
  /** Milliseconds since the epoch. */
  readonly systemTime: () => number;
  /** Milliseconds since some moment, never set back; for measuring only. */
  readonly monotonicTime: () => number;
  /** Cryptographically secure random bytes. */
  readonly randomBytes: (count: number) => Uint8Array;
  /** Starts the background commit thread; undefined if there is none, whatever `workerThreads` says. */
  readonly startCommitThread: StartCommitRunner | undefined;
  /** @internal Whether the commit threads of closed stores are piling up. */
  readonly hasThreadBacklog?: () => boolean;
  /** Runs `task` after what is running and already queued. */
  readonly soon: (task: () => void) => void;
  /** Runs `task` after `delayMs` and keeps the process alive until then; the result cancels. */
  readonly later: (delayMs: number, task: () => void) => () => void;
  /** Runs `task` after `delayMs` without keeping the process alive; the result cancels. */
  readonly whenever: (delayMs: number, task: () => void) => () => void;
  /**
   * Runs `task` when the program ends, for whatever reason; the result cancels it. Without it only closing
   * saves the last writes.
   */
  readonly atExit?: (task: () => void) => () => void;
  /** Reports what an operator has to know, and no call returns. */
  readonly warn?: (message: string, code: string) => void;
  readonly storeLimits?: StoreLimits | undefined;
}

/** Lower limits in bytes for the hash index and the ordered index, which a simulation can reach with few keys. */
interface StoreLimits {
  readonly indexBytesMax?: number;
  readonly orderedBytesMax?: number;
  /** @internal Replaces the option of this name, whose minimum holds thousands of keys. */
  readonly indexMemoryBudget?: number;
}

/** The real machine. */
export function nodeEnvironment(): Environment {
  return {
    fileSystem: new NodeFileSystem(),
    systemTime: followDate(),
    monotonicTime: realTime.now,
    startCommitThread: (memory, onDone) => new CommitThread(memory, onDone),
    hasThreadBacklog,
    randomBytes: (count) => new Uint8Array(randomBytes(count)),
    soon: realTime.soon,
    later: realTime.later,
    whenever: realTime.whenever,
    atExit,
    warn: (message, code) => process.emitWarning(message, { code }),
  };
}

/**
 * `Date.now()`, also of a fake `Date` that a test installs later. A store's time never goes back, so a fake that begins in the past
 * counts on from the latest time; otherwise no `ttl` would end.
 */
function followDate(): () => number {
  let [source, offset, latest] = [Date, 0, 0];
  return () => {
    if (Date !== source) {
      source = Date;
      offset = 'clock' in source || 'isMock' in source ? Math.max(0, latest - Date.now()) : 0;
    }
    const now = Date.now() + offset;
    if (now > latest) latest = now;
    return now;
  };
}

/** All engines of a thread share one exit listener; there is none while no engine is open. */
const tasks = new Set<() => void>();

/**
 * Runs `task`, which must be synchronous, when the thread's program ends: by `process.exit`, by an uncaught error, or because no
 * work is left. The result cancels it.
 */
function atExit(task: () => void): () => void {
  if (tasks.size === 0) process.on('exit', runTasks);
  tasks.add(task);
  return () => {
    tasks.delete(task);
    if (tasks.size === 0) process.off('exit', runTasks);
  };
}

function runTasks(): void {
  for (const task of tasks) {
    try {
      task();
    } catch (error) {
      // A thrown error would keep other listeners from being called. The process still prints a warning at this
      // point.
      process.emit('warning', error as Error);
    }
  }
}
