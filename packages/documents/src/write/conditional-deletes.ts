/**
 * Deletes documents only if they still match. Each commit is a transaction that reads and tests them again. It takes fewer after
 * each conflict, so that busy documents cannot keep it from committing.
 */
import type { DurabilityOption, StoreTransaction } from '@htkv/store';
import { all, mayBeTooLarge, nextAttempt, Slices } from '@htkv/store/internal';

import { isRefusedForSize } from '../base/refusals.ts';
import type { IndexRegistry } from '../maintenance/registry.ts';
import type { IndexingStore } from './indexing-store.ts';
import { TransactionScope } from './transaction-scope.ts';
import { untilCommitted } from './update-group.ts';

export type Condition = (document: unknown, key: Uint8Array) => boolean;

/** A commit does not pause, so only a request makes a larger one worthwhile. */
const LOCAL_MAX = 128;
const REMOTE_MAX = 512;

export class ConditionalDeletes {
  readonly #registry: IndexRegistry;
  readonly #indexing: IndexingStore;
  readonly #condition: Condition;
  readonly #options: DurabilityOption;
  /** How many documents the current or next attempt tests. */
  #size: number;
  #sizeMax: number;

  constructor(
    registry: IndexRegistry,
    indexing: IndexingStore,
    condition: Condition,
    options: DurabilityOption,
  ) {
    this.#registry = registry;
    this.#indexing = indexing;
    this.#condition = condition;
    this.#options = options;
    this.#size = this.#sizeMax = registry.layout.backend.local() === undefined ? REMOTE_MAX : LOCAL_MAX;
  }

  /** Resolves with the number deleted. The keys must be distinct. */
  async delete(keys: readonly Uint8Array[], signal: AbortSignal | undefined): Promise<number> {
    const slices = new Slices();
    let deleted = 0;
    for (let at = 0; at < keys.length;) {
      await slices.afterStep();
      await this.#registry.layout.backend.local()?.waitForRoom();
      signal?.throwIfAborted();
      try {
        deleted += await this.#deleteFirst(keys.slice(at, at + this.#size));
      } catch (error) {
        if (this.#size > 1 && isRefusedForSize(error)) {
          this.#size = this.#sizeMax = Math.ceil(this.#size / 2);
          continue;
        }
        if (!mayBeTooLarge(error)) throw error;
        deleted += await this.#deleteLarge(keys[at]!);
      }
      at += this.#size;
      this.#size = Math.min(2 * this.#size, this.#sizeMax);
    }
    return deleted;
  }

  /** Leaves in `#size` how many of the keys it has taken. */
  #deleteFirst(keys: readonly Uint8Array[]): Promise<number> {
    let attempts = 0;
    const body = async (whole: StoreTransaction): Promise<number> => {
      this.#size = Math.max(1, Math.floor(keys.length / 2 ** attempts));
      attempts += 1;
      const scope = new TransactionScope(this.#registry, whole);
      const taken = keys.slice(0, this.#size);
      const entries = await all(taken.map((key) => scope.getEntryToWrite(key)));
      return scope.clear(taken.filter((key, at) => this.#holdsFor(key, entries[at]?.value)));
    };
    return untilCommitted(this.#registry, body, this.#options) as Promise<number>;
  }

  /** Only a write outside a transaction can remove the index entries of a document in several commits. */
  async #deleteLarge(key: Uint8Array): Promise<number> {
    for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
      const entry = await this.#indexing.getEntry(key);
      if (entry === undefined || !this.#holdsFor(key, entry.value)) return 0;
      const deletion = { type: 'delete', key, ifVersion: entry.version } as const;
      if ((await this.#indexing.commit([deletion], this.#options)).outcomes[0] === 'removed') return 1;
    }
  }

  #holdsFor(key: Uint8Array, value: Uint8Array | undefined): boolean {
    return value !== undefined && this.#condition(this.#registry.layout.decodeShared(value, key), key);
  }
}
