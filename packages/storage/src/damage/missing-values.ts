/**
 * Collects values whose files are missing, by key. Compaction removes obsolete values, while the replaced
 * record may stay: only a missing value of the newest record of a key is a loss.
 */
import { nameOf } from './loss-ledger.ts';

/** `Failure` describes a missing value. */
export class MissingValues<Failure> {
  readonly #failures = new Map<string, Failure>();

  /** Records that the next record of `key` in the log has a missing value. */
  add(key: Uint8Array, system: true | undefined, failure: Failure): void {
    this.#failures.set(nameOf(key, system), failure);
  }

  /** Records that there is another record of `key` in the log. */
  replace(key: Uint8Array, system: true | undefined): void {
    if (!this.isEmpty) this.#failures.delete(nameOf(key, system));
  }

  get isEmpty(): boolean {
    return this.#failures.size === 0;
  }

  /** The missing values, once all records were seen. */
  get failures(): Iterable<Failure> {
    return this.#failures.values();
  }
}
