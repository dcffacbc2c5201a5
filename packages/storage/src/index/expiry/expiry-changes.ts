/**
 * The latest changes of expiry times, in shared memory, so that each thread that keeps all expiry times can
 * follow the changes of the others. A ring buffer, indexed by change number.
 *
 * ```
 * per change, 16 bytes: | address of the new record | address of the one before | expiry time |
 * ```
 *
 * A change is written when it is staged, under the writer lock. If it is not published, the next change gets
 * its number and overwrites it.
 */
import { assert } from '@htkv/base';

import { EXPIRY_CHANGES } from '../../threads/shared-memory.ts';
import type { ExpiryTimes } from './expiry-times.ts';

/** Instead of an expiry time: the new record has none. */
const NONE = Number.POSITIVE_INFINITY;
/**
 * Instead of an expiry time: unknown changes were made, so all expiry times have to be read from the log
 * again.
 */
const ANYTHING = Number.NEGATIVE_INFINITY;

export class ExpiryChanges {
  readonly #addresses: Uint32Array;
  readonly #expiryTimes: Float64Array;

  /** `memory` has two numbers for each of {@link EXPIRY_CHANGES}. */
  constructor(memory: Float64Array) {
    this.#expiryTimes = memory;
    this.#addresses = new Uint32Array(memory.buffer, memory.byteOffset, memory.length * 2);
  }

  /**
   * Notes change number `change`: the record at `address` replaced the one at `previous`; 0 for none. `expiry` is
   * as in {@link ExpiryTimes}.
   */
  note(change: number, address: number, expiry: number | undefined, previous: number): void {
    const at = change % EXPIRY_CHANGES;
    this.#addresses[at * 4] = address;
    this.#addresses[at * 4 + 1] = previous;
    this.#expiryTimes[at * 2 + 1] = expiry ?? NONE;
  }

  /** Notes that unknown changes were made. */
  noteAnything(change: number): void {
    this.#expiryTimes[(change % EXPIRY_CHANGES) * 2 + 1] = ANYTHING;
  }

  /**
   * Updates `expiryTimes` from change number `from` to `to`. Returns false if some changes are no longer known;
   * `expiryTimes` is then invalid. O(changes).
   */
  apply(expiryTimes: ExpiryTimes, from: number, to: number): boolean {
    assert(to >= from, 'what is published stays so');
    // One slot is left out: an unpublished change may have overwritten it.
    if (to - from >= EXPIRY_CHANGES) return false;
    for (let change = from + 1; change <= to; change += 1) {
      const at = change % EXPIRY_CHANGES;
      const expiry = this.#expiryTimes[at * 2 + 1]!;
      if (expiry === ANYTHING) return false;
      expiryTimes.delete(this.#addresses[at * 4 + 1]!);
      if (expiry !== NONE) expiryTimes.set(this.#addresses[at * 4]!, expiry);
    }
    return true;
  }
}
