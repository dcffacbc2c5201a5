/**
 * What compaction and the expiry sweep need of the store: locked sections, and which older states are still
 * read.
 */
export interface CompactionOwner {
  /**
   * Runs a step under the writer lock, with the store ready to be written to; a failure is handled like that
   * of a write.
   */
  withLock<Result>(step: () => Result): Result;
  /** As `Catalog.publishSoon`, in a step of {@link withLock}. */
  publishSoon(): Promise<void>;
  /**
   * The lowest place in the commit order at which a reader still sees the store; infinite without such
   * readers.
   */
  keptFrom(): number;
}
