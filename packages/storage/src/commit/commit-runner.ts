/** The interface of whatever does commit jobs in the background. */
import type { StoreIdentity } from '../base/store-identity.ts';
import type { StoreMemory } from '../index/store-memory.ts';

/** What the commit thread needs to know. */
export interface CommitMemory extends StoreMemory {
  readonly pageLog2: number;
  /** Directory of the store. */
  readonly directory: string;
  /** Identifies the store within the process. */
  readonly store: string;
  /**
   * After how many milliseconds the commit thread syncs a write by itself; if undefined, it leaves that to
   * the writing threads.
   */
  readonly syncIntervalMs?: number | undefined;
  /** @internal */
  readonly claim?: StoreIdentity['claim'];
}

export interface CommitRunner {
  /** Whether a job that is posted now will be done. */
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
  /** Waits for the end of the posted job, and gives it up as lost if it is certain that no thread works on it. */
  wait(): void;
  /** @internal Waits for a while until the posted job has only its sync left, or has ended. */
  waitForWriting?(): void;
  /** @internal Has the runner preload the pages of the log. Returns whether it is still to finish that. */
  preload?(): boolean;
  /** Ends the posted job if its result is there. */
  poll(): void;
  /** Ends the runner. No job is posted. */
  close(): void;
}

/** Starts a runner; it calls `onDone` from the event loop when a job has ended. */
export type StartCommitRunner = (memory: CommitMemory, onDone: () => void) => CommitRunner;
