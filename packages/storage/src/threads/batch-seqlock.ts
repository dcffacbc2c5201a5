/**
 * A seqlock that makes the records of a batch visible at once, although the index is updated one by one.
 *
 * The version counter is odd while records from a certain sequence on are pending: readers skip them and
 * follow `previous` to the version before. A reader loads the counter, reads its data, and validates that the
 * counter is unchanged; otherwise it may have mixed old and new records, and reads again. Rollbacks are
 * hidden in the same way. The counter also changes before the slot of a segment is freed.
 */
import { assert } from '@htkv/base';

import { fence, loadAcquire } from './memory-order.ts';
import { Word, type ControlMemory } from './shared-memory.ts';

export class BatchSeqlock {
  readonly #words: Int32Array;
  readonly #first: Float64Array;

  constructor(control: Pick<ControlMemory, 'words' | 'publicationFirst'>) {
    this.#words = control.words;
    this.#first = control.publicationFirst;
  }

  /** The version counter, to validate with {@link isAt}; odd while records are pending. */
  get version(): number {
    return loadAcquire(this.#words, Word.seqlock);
  }

  /** Whether records are pending. */
  get isPending(): boolean {
    return (this.version & 1) === 1;
  }

  /** Whether nothing became visible, was rolled back or was removed since {@link version} returned `version`. */
  isAt(version: number): boolean {
    fence();
    return Atomics.load(this.#words, Word.seqlock) === version;
  }

  /** Whether the record of `sequence` is pending; valid if the counter is odd and does not change. */
  hides(sequence: number): boolean {
    return sequence >= this.#first[0]!;
  }

  /** From now on, all records from `firstSequence` on are pending. */
  begin(firstSequence: number): void {
    assert(!this.isPending, 'one batch is pending at a time');
    this.#first[0] = firstSequence;
    this.#count();
  }

  /** Ends the pending state, if there is one. */
  end(): void {
    if (this.isPending) this.#count();
  }

  /** Makes the reads that are under way begin again, before addresses that they may hold are reused. */
  invalidate(): void {
    Atomics.add(this.#words, Word.seqlock, 2);
    fence();
  }

  /**
   * Increments the counter before all later writes: rolled back records are overwritten, and the next batch
   * begins at another sequence.
   */
  #count(): void {
    Atomics.add(this.#words, Word.seqlock, 1);
    fence();
  }
}
