/** The result of checking a store's files by their checksums. Offsets and sizes are in bytes. */

/** A place that is not as written. */
export interface VerifyFinding {
  readonly path: string;
  /** Where the damage begins. */
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
  /**
   * Keys whose newest record lies in the damaged part: reading them from the file fails. All others are
   * unharmed.
   */
  readonly affectedKeys: number;
}

export interface VerifyReport {
  readonly filesChecked: number;
  readonly bytesChecked: number;
  /** In the order in which they were found, at most a thousand. */
  readonly findings: readonly VerifyFinding[];
  /** Number of further findings that `findings` does not hold. */
  readonly findingsOmitted: number;
}

/** Progress of a check. */
export interface VerifyProgress {
  readonly filesChecked: number;
  readonly bytesChecked: number;
  /** Segments still to be checked, including the current one. */
  readonly segmentsLeft: number;
  readonly findings: number;
}
