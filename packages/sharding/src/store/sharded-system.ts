/**
 * The system keys of a package in a sharded store. A system key is stored in the shard of the same user key, so that one commit to
 * both concerns one shard.
 */
import type { Commit, CommitOptions, KvStore, SingleInput, StoreSupport, StoreWatch } from '@htkv/engine';
import { commitCommand } from '@htkv/store/internal';

import { notSupported } from '../base/failure.ts';
import type { ShardGroup } from './shard-group.ts';
import { ShardedReads } from './sharded-reads.ts';

export class ShardedSystem extends ShardedReads {
  readonly #group: ShardGroup;
  readonly #store: KvStore;
  readonly #name: string;
  readonly #requireOpen: () => void;
  readonly #parts = new WeakMap<KvStore, KvStore>();

  /** `group` is that of `store`; `requireOpen` throws once it is closed. */
  constructor(group: ShardGroup, store: KvStore, name: string, requireOpen: () => void) {
    super(group, name);
    this.#group = group;
    this.#store = store;
    this.#name = name;
    this.#requireOpen = requireOpen;
  }

  get supports(): StoreSupport {
    return { ...this.#store.supports, watch: false, systemKeys: false, receipts: false };
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    this.requireOpen();
    const given = commitCommand(commands, options);
    const { conditions = [], ranges } = given;
    if ([...given.commands, ...conditions].some(({ system }) => system !== undefined)) {
      throw notSupported(
        'commands and conditions passed to system(name).commit() cannot have a `system` property; remove it',
      );
    }
    const system = this.#name;
    const own = given.commands.map((command) => ({ ...command, system }));
    const named = conditions.map((condition) => ({ ...condition, system }));
    const batch = commitCommand(own, { ...options, conditions: named, ranges: undefined });
    return this.#group.commit({ ...batch, ranges, rangesOf: system }, options.durability);
  }

  watch(): StoreWatch {
    throw notSupported('the system keys of a sharded store cannot be watched');
  }

  /** Does nothing: the store stays open. */
  async close(): Promise<void> {}

  protected override partOf(shard: KvStore): KvStore {
    let part = this.#parts.get(shard);
    if (part === undefined) this.#parts.set(shard, (part = shard.system(this.#name)));
    return part;
  }

  protected override requireOpen(): void {
    this.#requireOpen();
  }
}
