/** A store that responds asynchronously, as one on another machine does: an engine with only the calls that every store has. */
import type { Entry } from '@htkv/state';
import {
  BaseStore,
  type Commit,
  type CommitOptions,
  type KvStore,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
  type StoreWatch,
} from '@htkv/store';
import { BACKEND, holdState, PLAIN_BACKEND, ViewState, type Backend } from '@htkv/store/internal';

export class DistantStore extends BaseStore {
  /** @internal */
  readonly [BACKEND]: Backend = {
    ...PLAIN_BACKEND,
    holdState: () => {
      const state = holdState(this.#engine);
      return state && new ViewState(new DistantStore(state), state);
    },
  };
  readonly #engine: KvStore;

  constructor(engine: KvStore) {
    super();
    this.#engine = engine;
  }

  get supports(): StoreSupport {
    return { writes: true, ranges: true, watch: false, synchronous: false, systemKeys: true };
  }

  async getEntry(key: string | Uint8Array): Promise<Entry | undefined> {
    await later();
    return this.#engine.getEntry(key);
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    const entries = this.#engine.fullEntries(range);
    return {
      [Symbol.asyncIterator]: () => entries[Symbol.asyncIterator](),
      toArray: async () => {
        await later();
        return entries.toArray();
      },
    };
  }

  async commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit> {
    await later();
    return this.#engine.commit(commands, options);
  }

  override system(name: string): KvStore {
    return this.#engine.system(name);
  }

  watch(): StoreWatch {
    throw new Error('not supported');
  }

  close(): Promise<void> {
    return this.#engine.close();
  }
}

function later(): Promise<void> {
  return new Promise((resolve) => void setImmediate(resolve));
}
