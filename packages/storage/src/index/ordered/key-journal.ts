/**
 * The addresses of the latest records that added or deleted a key, by their number in `Field.keyChanges`. With it, the
 * ordered index follows a burst of overwrites without reading the overwrites.
 *
 * Changes without a record, such as rollbacks, leave a gap in the numbers, and so does a thread that dies before it has
 * added its entry. The journal begins again after a gap. The caller holds the writer lock.
 */
import { JOURNAL_ENTRIES, type ControlMemory } from '../../threads/shared-memory.ts';

const [FIRST, END] = [0, 1];
const MASK = JOURNAL_ENTRIES - 1;

export class KeyJournal {
  readonly #addresses: Int32Array;
  /** The changes from `FIRST` up to `END` were added without a gap. */
  readonly #bounds: Float64Array;

  constructor({ journal, journalBounds }: ControlMemory) {
    this.#addresses = journal;
    this.#bounds = journalBounds;
  }

  add(change: number, address: number): void {
    const bounds = this.#bounds;
    if (bounds[END] !== change) bounds[FIRST] = change;
    this.#addresses[change & MASK] = address;
    bounds[END] = change + 1;
  }

  /** Whether it has all changes from `first` up to `end`, the number of changes so far. */
  covers(first: number, end: number): boolean {
    return this.#bounds[END] === end && first >= Math.max(this.#bounds[FIRST]!, end - JOURNAL_ENTRIES);
  }

  addressOf(change: number): number {
    return this.#addresses[change & MASK]! >>> 0;
  }
}
