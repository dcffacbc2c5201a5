/** The results of recovery when the store was opened. Part of the store's statistics. */
export interface RecoveryReport {
  /** Whether the store was closed properly. */
  readonly clean: boolean;
  readonly segments: number;
  /** Bytes read from segments. */
  readonly bytes: number;
  readonly groups: number;
  /** The number of sets and deletes read, live or not. Excludes those before the start of the checkpoint. */
  readonly records: number;
  /** Time until the index was complete. */
  readonly milliseconds: number;
  /**
   * The id of the checkpoint that recovery started from, or 0. `checkpointKeys` and `checkpointBytes` are its
   * key count and file size.
   */
  readonly checkpointId: number;
  readonly checkpointKeys: number;
  readonly checkpointBytes: number;
  /** Why the checkpoint that the manifest lists was not used; undefined if it was, or there is none. */
  readonly checkpointRefusal: string | undefined;
  /**
   * The reason the checkpoint's ordered index was rejected and is rebuilt from the log; `undefined` if it was
   * accepted or does not exist.
   */
  readonly orderRefusal?: string | undefined;
  /** The number of bytes discarded from a write that a crash interrupted. */
  readonly tornBytes: number;
  /** Valid groups that were not proven durable, and were rewritten. */
  readonly rewrittenGroups: number;
  /** Leftover files of interrupted operations that were removed. */
  readonly orphans: number;
  /** Damage that was tolerated when opening the store. See `VerifyFinding` for the properties. */
  readonly findings?: readonly {
    readonly path: string;
    readonly offset: number;
    readonly expected: string;
    readonly actual: string;
    readonly affectedKeys: number;
  }[];
  /**
   * Set if writes were lost and their keys are unknown. Any key that is absent, or whose version is no higher
   * than this, may be stale. The store is then read-only.
   */
  readonly uncertainUpToVersion?: number;
}
