/** A running cluster of one of the two stores. */

/** The one process that takes all requests. */
export interface Target {
  readonly store: 'htkv' | 'etcd';
  readonly url: string;
  readonly token?: string;
}

export interface Contestant extends AsyncDisposable {
  /** The addresses of all three processes that take requests. */
  readonly urls: readonly string[];
  target(): Promise<Target>;
  /**
   * Kills the leader of the log. Resolves with a surviving process, and with a function that restarts the
   * leader.
   */
  killLeader(): Promise<{ readonly target: Target; readonly restart: () => Promise<void> }>;
}
