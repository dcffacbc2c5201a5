/** Replaces values of a store in batches, beside other writers. */
import type { ApplyOutcome, SetCommand } from '@htkv/state';
import { copyBytes } from '@htkv/state/internal';
import { valueBytes, type BytesLike, type Entry, type KvStore } from '@htkv/store';
import { BatchSplitter, run } from '@htkv/store/internal';

/** The errors that concern one value only. Such a value stays as it is, and the others are rewritten. */
interface ValueFaults {
  readonly concerns: (error: unknown) => boolean;
  readonly report: (error: Error, key: Uint8Array) => void;
}

const ENTRIES_PER_COMMIT = 256;
const BYTES_PER_COMMIT = 2 ** 20;

export class Rewrites {
  /** How many values were replaced. */
  applied = 0;
  /** How many another writer has replaced first. */
  overtaken = 0;
  readonly #store: KvStore;
  readonly #faults: ValueFaults | undefined;
  readonly #splitter = new BatchSplitter();
  readonly #commands: SetCommand[] = [];
  #bytes = 0;

  constructor(store: KvStore, faults?: ValueFaults) {
    this.#store = store;
    this.#faults = faults;
  }

  /** Returns whether it is time to {@link flush}. */
  add(key: Uint8Array, { expiresAt, version, value: old }: Entry, converted: BytesLike): boolean {
    const value = copyBytes(valueBytes(converted));
    this.#commands.push({ type: 'set', key, value, expiresAt, ifVersion: version });
    // The commit of a document reads the one that it replaces.
    this.#bytes += Math.max(value.length, old.length);
    return this.#commands.length === ENTRIES_PER_COMMIT || this.#bytes >= BYTES_PER_COMMIT;
  }

  async flush(): Promise<void> {
    this.#bytes = 0;
    for (const outcome of await run(this.#splitter.submit(this.#commands.splice(0), this.#commit)))
      if (outcome === 'applied') this.applied += 1;
      else this.overtaken += 1;
  }

  readonly #commit = async (part: readonly SetCommand[]): Promise<readonly ApplyOutcome[]> => {
    try {
      return (await this.#store.commit(part, { atomic: 'perItem' })).outcomes;
    } catch (error) {
      if (this.#faults?.concerns(error) !== true) throw error;
      const outcomes: ApplyOutcome[] = [];
      if (part.length === 1) this.#faults.report(error as Error, part[0]!.key);
      else for (const command of part) outcomes.push(...(await this.#commit([command])));
      return outcomes;
    }
  };
}
