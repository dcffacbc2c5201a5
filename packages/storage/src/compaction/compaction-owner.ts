/** What compaction and the expiry sweep need of the store. */
export interface CompactionOwner {
  /**
   * Runs a step under the writer lock, with the store ready to be written to; a failure is handled like that
   * of a write.
   */
  withLock<Result>(step: () => Result): Result;
  /** As `Catalog.publishSoon`, in a step of {@link withLock}. */
  publishSoon(): Promise<void>;
}
