/** What opening found and did; part of the store's statistics. */
export interface RecoveryReport {
  /** Whether the store was closed properly. */
  readonly clean: boolean;
  readonly segments: number;
  /** Bytes read from segments. */
  readonly bytes: number;
  readonly groups: number;
  /** Sets and deletes read, live or not; with a checkpoint only those after its begin. */
  readonly records: number;
  /** Time until the index was complete. */
  readonly milliseconds: number;
  /** The checkpoint with which recovery began, 0 for none; its keys, and the size of its file. */
  readonly checkpointId: number;
  readonly checkpointKeys: number;
  readonly checkpointBytes: number;
  /** Why the checkpoint that the manifest lists was not used; undefined if it was, or there is none. */
  readonly checkpointRefusal: string | undefined;
  /** Why the ordered index beside that checkpoint is not used but rebuilt from the log; undefined if it is used, or there is none. */
  readonly orderRefusal?: string | undefined;
  /** Bytes dropped because a crash cut a write short. */
  readonly tornBytes: number;
  /** Valid groups that were not proven durable, and were rewritten. */
  readonly rewrittenGroups: number;
  /** Leftover files of interrupted operations that were removed. */
  readonly orphans: number;
  /** The damage in spite of which the store was opened. The members are those of a `VerifyFinding`. */
  readonly findings?: readonly {
    readonly path: string;
    readonly offset: number;
    readonly expected: string;
    readonly actual: string;
    readonly affectedKeys: number;
  }[];
  /**
   * Set if writes are lost with their keys: a key that is absent, or has no higher version, may show an older state.
   * The store is then read-only.
   */
  readonly uncertainUpToVersion?: number;
}
