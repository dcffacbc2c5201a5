/** A store as one process sees it, which can be killed, be cut off, or lose the response to a write. */
import {
  BaseStore,
  CodedError,
  type Commit,
  type CommitOptions,
  type Entry,
  type KvStore,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
  type StoreWatch,
} from '@htkv/engine';

export class MortalStore extends BaseStore {
  state: 'alive' | 'cut off' | 'killed' = 'alive';
  losesResponse: () => boolean = () => false;
  readonly supports: StoreSupport;
  readonly #below: KvStore;
  readonly #watches: StoreWatch[] = [];

  constructor(below: KvStore) {
    super();
    this.#below = below;
    this.supports = { ...below.supports, synchronous: false };
  }

  async getEntry(key: string | Uint8Array): Promise<Entry | undefined> {
    return this.#store.getEntry(key);
  }

  fullEntries(range?: RangeOptions): StoreRange<[Uint8Array, Entry]> {
    return this.#store.fullEntries(range);
  }

  async commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit> {
    const commit = await this.#store.commit(commands, options);
    if (this.losesResponse()) throw new CodedError('CLIENT_COMMIT_UNKNOWN', 'no response');
    return commit;
  }

  watch(options?: Parameters<KvStore['watch']>[0]): StoreWatch {
    this.#watches.push(this.#store.watch(options));
    return this.#watches.at(-1)!;
  }

  /** Kills it. */
  async close(): Promise<void> {
    this.state = 'killed';
    await Promise.all(this.#watches.splice(0).map((watch) => watch.return()));
  }

  get #store(): KvStore {
    if (this.state === 'alive') return this.#below;
    throw new CodedError(this.state === 'killed' ? 'CLIENT_CLOSED' : 'CLIENT_UNREACHABLE', this.state);
  }
}
