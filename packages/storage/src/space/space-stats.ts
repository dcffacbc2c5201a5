/** Whether and since when writes are refused, and the state of the ballast. Sizes are in bytes. */
export interface SpaceStats {
  /**
   * When writes began to be refused because the device is full, in milliseconds since the epoch; undefined if
   * they are accepted.
   */
  readonly noSpaceSince: number | undefined;
  /** How often the device was found full since the store was opened. Smaller writes may have succeeded since. */
  readonly timesFull: number;
  readonly ballastBytes: number;
  /** Intended size of the ballast for the current size of the log. */
  readonly ballastBytesWanted: number;
  /** Why this thread's last attempt to complete the ballast failed. */
  readonly ballastFailure: string | undefined;
}
