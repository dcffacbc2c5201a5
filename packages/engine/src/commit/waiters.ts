/** Callers that wait for the same level of the same commit group share one promise. */

export interface Waiters {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
  /** Sequences of the first and the last write that is waited for. */
  from: number;
  upTo: number;
}

/** A commit in the background and the callers that wait for it. */
export interface RunningCommit {
  readonly forDisk: Waiters | undefined;
  readonly forOs: Waiters | undefined;
  /** When it began: writes that it does not cover are younger. */
  readonly beganAt: number;
  /** Whether only the event loop reports its end. */
  readonly needsLoop: boolean;
}

/** New waiters, without any write yet. */
export function newWaiters(): Waiters {
  return { ...Promise.withResolvers<void>(), from: Infinity, upTo: 0 };
}

/** Makes the waiters of an earlier group wait with those of the next one. */
export function joined(waiting: Waiters | undefined, before: Waiters | undefined): Waiters | undefined {
  if (before === undefined || waiting === undefined) return waiting ?? before;
  waiting.promise.then(before.resolve, before.reject);
  waiting.from = Math.min(waiting.from, before.from);
  return waiting;
}
