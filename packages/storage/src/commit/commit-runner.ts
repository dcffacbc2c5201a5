/** The interface of whatever does commit jobs in the background. */
import type { StoreIdentity } from '../base/store-identity.ts';
import type { StoreMemory } from '../index/store-memory.ts';

/** The shared memory and settings for the commit thread. */
export interface CommitMemory extends StoreMemory {
  readonly pageLog2: number;
  /** Directory of the store. */
  readonly directory: string;
  /** Identifies the store within the process. */
  readonly store: string;
  /**
   * The delay in milliseconds before the commit thread syncs a write. If omitted, the writing threads are
   * responsible for syncs.
   */
  readonly syncIntervalMs?: number | undefined;
  readonly claim?: StoreIdentity['claim'];
}

export interface CommitRunner {
  /** Whether the runner is ready for jobs. */
  readonly isUp: boolean;
  /** Why the runner cannot start; undefined while it runs or is expected to. */
  readonly failure?: string | undefined;
  /**
   * Called before this thread posts a job, or waits for another thread's; `onDone` is called when the job has
   * ended.
   */
  begin(): void;
  /** Called when this thread no longer waits for a job. */
  rest(): void;
  /** Waits for the posted job to finish, and marks it as lost if no thread can still be running it. */
  wait(): void;
  /** Waits for a while until the posted job has only its sync left, or has ended. */
  waitForWriting?(): void;
  /** Has the runner preload the pages of the log. Returns whether it is still to finish that. */
  preload?(): boolean;
  /** Completes the posted job if its result is available. */
  poll(): void;
  /** Stops the runner. No job may be pending. */
  close(): void;
}

/** Starts a runner; it calls `onDone` from the event loop when a job has ended. */
export type StartCommitRunner = (memory: CommitMemory, onDone: () => void) => CommitRunner;
