/** A store that answers later, as one on another machine does: an engine behind the calls that every store has. */
import type { Entry } from '@htkv/state';

import type { Commit } from '../base/commit.ts';
import type { SingleNodeEngine } from '../engine/single-node-engine.ts';
import type { SingleInput } from '../input/command-input.ts';
import type { CommitOptions } from '../input/commit-options.ts';
import type { RangeOptions } from '../range/range.ts';
import { BaseStore } from '../store/base-store.ts';
import type { KvStore, StoreSupport, StoreWatch } from '../store/kv-store.ts';
import type { StoreRange } from '../store/store-range.ts';

export class DistantStore extends BaseStore {
  readonly #engine: SingleNodeEngine;

  constructor(engine: SingleNodeEngine) {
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
