/** One of the stores that a sharded store is made of: an engine or any other store, or a prefixed view of either. */
import type {
  Awaitable,
  ChangeFilter,
  Commit,
  CommitOptions,
  Durability,
  KvSnapshot,
  KvStore,
  Position,
  SingleInput,
  SingleNodeEngine,
  SourceOptions,
  SyncStore,
} from '@htkv/engine';
import { keyBytes, type KeyPrefix, type PartOfStore } from '@htkv/engine/store';
import { systemKey } from '@htkv/state';
import { PrefixedSnapshot } from '@htkv/store/internal';

import { BATCHES, RECORDS } from '../records/records.ts';

export interface Shard {
  readonly index: number;
  readonly store: KvStore;
  /** The records of the sharded store in it. */
  readonly records: KvStore;
  readonly place: ShardPlace;
  /** Whether a write has taken effect when its call has returned the promise, as in an engine. */
  readonly isImmediate: boolean;
  /** As `commit` of the store, without waiting for the disk. */
  apply(commands: readonly SingleInput[], options?: ApplyOptions): Awaitable<Commit>;
  /** A version that wins over every write so far, and over none that comes later; undefined if the store cannot tell. */
  nextVersion(): number | undefined;
  /** The last place in its commit order; of another store than an engine, that of this object's last batch. */
  readonly position: Position;
  /** Resolves when everything that {@link apply} has written has the durability, that of the store unless given. */
  settled(durability: Durability | undefined): Promise<unknown>;
  /** Whether everything up to a place that {@link apply} has returned is on disk; false if the store cannot tell. */
  isDurable(sequence: Position): boolean;
}

export interface ApplyOptions extends CommitOptions {
  /** Commands for the records of the sharded store, in the same commit and behind the others. */
  readonly records?: readonly SingleInput[] | undefined;
}

/** Where a shard lies: it may be a part of a store, and what concerns several of its keys is asked of the store below. */
export class ShardPlace {
  readonly store: KvStore;
  /** The store below, or the shard itself. */
  readonly base: KvStore;
  /** How its keys are found there; undefined if they are the same. */
  readonly keys: KeyPrefix | undefined;

  constructor(store: KvStore) {
    const whole = 'whole' in store ? (store as PartOfStore).whole : undefined;
    this.store = store;
    this.base = whole?.store ?? store;
    this.keys = whole?.keys;
  }

  keyInBase(key: Uint8Array): Uint8Array {
    return this.keys === undefined ? key : this.keys.add(key);
  }

  /** What a watch of the shard reads: the changes of users, and the records of batches. */
  changesOf(filter: ChangeFilter, since: number): SourceOptions {
    const { keys } = this;
    const records = keys === undefined ? keyBytes(BATCHES) : keys.add(BATCHES);
    const system = systemKey(keys?.systemName(RECORDS) ?? RECORDS, records);
    return { ...(keys?.filter(filter) ?? filter), since, system };
  }

  inBase(
    commands: readonly SingleInput[],
    { records = [], ...options }: ApplyOptions,
  ): [commands: readonly SingleInput[], options: CommitOptions] {
    const own = records.map((record) => ({ ...record, system: RECORDS }));
    const all = own.length === 0 ? commands : [...commands, ...own];
    const { keys } = this;
    return keys === undefined ? [all, options] : [keys.commands(all), keys.commitOptions(options)];
  }
}

/** An engine, or a part of one, as a shard: everything but the disk answers at once, in every thread that has it open. */
export class EngineShard implements Shard {
  readonly index: number;
  readonly store: KvStore;
  readonly records: SyncStore;
  readonly engine: SingleNodeEngine;
  readonly place: ShardPlace;
  readonly isImmediate = true;

  /** `engine` is the store below. */
  constructor(index: number, place: ShardPlace, engine: SingleNodeEngine) {
    this.index = index;
    this.store = place.store;
    this.records = place.store.system(RECORDS) as SyncStore;
    this.engine = engine;
    this.place = place;
  }

  /** Takes no lock. */
  get position(): number {
    return this.engine.latestSequence();
  }

  apply(commands: readonly SingleInput[], options: ApplyOptions = {}): Commit {
    const given = { durability: 'memory', ...options } as const;
    return this.engine.commitSync(...this.place.inBase(commands, given));
  }

  snapshot(): KvSnapshot {
    const view = this.engine.snapshot();
    return this.place.keys === undefined ? view : new PrefixedSnapshot(view, this.place.keys);
  }

  nextVersion(): number | undefined {
    const version = this.engine.latestVersion() + 1;
    return Number.isSafeInteger(version) ? version : undefined;
  }

  async settled(durability: Durability | undefined): Promise<void> {
    if (durability !== 'memory') await this.engine.commit([], { durability });
  }

  isDurable(sequence: Position): boolean {
    return Number(sequence) <= this.engine.commitLog.durableSequence;
  }
}

/** Any other store as a shard, such as one on another machine. */
export class StoreShard implements Shard {
  readonly index: number;
  readonly store: KvStore;
  readonly records: KvStore;
  readonly place: ShardPlace;
  readonly isImmediate = false;
  /** That of its last batch. */
  position: Position = 0;

  constructor(index: number, place: ShardPlace) {
    this.index = index;
    this.store = place.store;
    this.records = place.store.system(RECORDS);
    this.place = place;
  }

  async apply(commands: readonly SingleInput[], options: ApplyOptions = {}): Promise<Commit> {
    const commit = await this.place.base.commit(...this.place.inBase(commands, options));
    this.position = commit.sequence;
    return commit;
  }

  /** Its commits resolve when they are durable. */
  async settled(): Promise<void> {}

  nextVersion(): undefined {
    return undefined;
  }

  isDurable(): boolean {
    return true;
  }
}
