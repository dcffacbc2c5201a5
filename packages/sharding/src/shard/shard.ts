/** One of the stores that a sharded store is made of: an engine or any other store, or a prefixed view of either. */
import type {
  Awaitable,
  ChangeFilter,
  Commit,
  CommitOptions,
  KvSnapshot,
  KvStore,
  Position,
  SingleInput,
  SourceOptions,
  SyncStore,
} from '@htkv/engine';
import {
  pendingWritesOf,
  requireSpaceFor,
  withOwedSpace,
  type KeySpace,
  type PendingWrites,
} from '@htkv/engine/internal';
import { keyBytes } from '@htkv/store';
import { systemKey } from '@htkv/state/internal';
import { commitCommand, isPrefixedView, PrefixedSnapshot, type KeyPrefix } from '@htkv/store/internal';

import { isOutOfSpace } from '../base/failure.ts';
import { BATCHES, RECORDS } from '../records/records.ts';

export interface Shard {
  readonly index: number;
  readonly store: KvStore;
  /** The system keys of the sharded store in this shard. */
  readonly records: KvStore;
  readonly location: ShardLocation;
  /** Whether a write has taken effect when its call has returned the promise, as in an engine. */
  readonly isImmediate: boolean;
  /** Commits to the store. An engine does not wait for the disk, but writes the commit beyond the reach of a rollback. */
  apply(commands: readonly SingleInput[], options?: ApplyOptions): Awaitable<Commit>;
  /** A commit that writes nothing: it has only conditions, or is certain to be cancelled. */
  test(commands: readonly SingleInput[], options: ApplyOptions): Awaitable<Commit>;
  /**
   * Throws `STORAGE_NO_SPACE` if the commit is known not to fit once other shards have taken `takenBytes` of the device. Returns
   * the space that it takes.
   */
  requireSpace(commands: readonly SingleInput[], options: ApplyOptions, takenBytes: number): number;
  /** A version that wins over every write so far, and over none that comes later; undefined if the store does not know. */
  nextVersion(): number | undefined;
  /** The last position in its commit order; of another store than an engine, that of this object's last batch. */
  readonly position: Position;
  /** Resolves when the writes that are not rolled back yet are on disk. */
  sync(): Promise<unknown>;
  /** As {@link sync}, but also rejects, once, if earlier writes were rolled back without a caller being told. */
  flush(): Promise<void>;
  /** Afterwards each write is on disk, or rolled back. Requires that nothing else writes to the shard. */
  settle(): void;
  /** The writes so far. Requires that nothing else writes to the shard. */
  pending(): PendingWrites;
  /** Whether everything up to a position that {@link apply} has returned is on disk; false if the store does not know. */
  isDurable(sequence: Position): boolean;
}

export interface ApplyOptions extends CommitOptions {
  /** Commands for the system keys of the sharded store, in the same commit and after the others. */
  readonly records?: readonly SingleInput[] | undefined;
  /** Whether the commit has passed `requireSpace`, and may use all of the reserve of a full device. */
  readonly isOwed?: boolean | undefined;
}

/** Where the keys of a shard are. It may be a prefixed view; then calls that concern several keys go to the store below. */
export class ShardLocation {
  readonly store: KvStore;
  /** The store below, or the shard itself. */
  readonly base: KvStore;
  /** The prefix of the shard's keys in `base`; undefined if there is none. */
  readonly keys: KeyPrefix | undefined;

  constructor(store: KvStore) {
    const whole = isPrefixedView(store) ? store.whole : undefined;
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
    given: ApplyOptions,
  ): [commands: readonly SingleInput[], options: CommitOptions] {
    const { records = [], isOwed: _, ...options } = given;
    const own = records.map((record) => ({ ...record, system: RECORDS }));
    const all = own.length === 0 ? commands : [...commands, ...own];
    const { keys } = this;
    return keys === undefined ? [all, options] : [keys.commands(all), keys.commitOptions(options)];
  }
}

/** An engine, or a prefixed view of one, as a shard: all but waiting for the disk is synchronous, in every thread that has it open. */
export class EngineShard implements Shard {
  readonly index: number;
  readonly store: KvStore;
  readonly records: SyncStore;
  readonly engine: KeySpace;
  readonly location: ShardLocation;
  readonly isImmediate = true;

  /** `engine` is the store below. */
  constructor(index: number, location: ShardLocation, engine: KeySpace) {
    this.index = index;
    this.store = location.store;
    this.records = location.store.system(RECORDS) as SyncStore;
    this.engine = engine;
    this.location = location;
  }

  /** The engine's latest sequence; reading it takes no lock. */
  get position(): number {
    return this.engine.latestSequence();
  }

  apply(commands: readonly SingleInput[], options: ApplyOptions = {}): Commit {
    const given = { ...options, durability: options.durability ?? 'os' } as const;
    const commit = (): Commit => this.engine.commitSync(...this.location.inBase(commands, given));
    return options.isOwed === true ? withOwedSpace(this.engine, commit) : commit();
  }

  requireSpace(commands: readonly SingleInput[], options: ApplyOptions, takenBytes: number): number {
    const batch = commitCommand(...this.location.inBase(commands, options));
    return requireSpaceFor(this.engine, batch.commands, takenBytes, options.freesRoom === true);
  }

  test(commands: readonly SingleInput[], options: ApplyOptions): Commit {
    return this.apply(commands, { ...options, durability: 'memory' });
  }

  /** The time of the engine's clock, which determines when its entries expire. */
  now(): number {
    return this.engine.readWith(({ timestamp }) => timestamp);
  }

  snapshot(): KvSnapshot {
    const view = this.engine.snapshot();
    return this.location.keys === undefined ? view : new PrefixedSnapshot(view, this.location.keys);
  }

  nextVersion(): number | undefined {
    const version = this.engine.latestVersion() + 1;
    return Number.isSafeInteger(version) ? version : undefined;
  }

  sync(): Promise<unknown> {
    return this.engine.commit([], { durability: 'disk' });
  }

  flush(): Promise<void> {
    return this.engine.flush();
  }

  settle(): void {
    try {
      this.pending().flushSync();
    } catch (error) {
      if (!isOutOfSpace(error)) throw error;
      // The writers of what was rolled back are told. What was written before it has yet to be synced.
      this.pending().flushSync();
    }
  }

  pending(): PendingWrites {
    return pendingWritesOf(this.engine);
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
  readonly location: ShardLocation;
  readonly isImmediate = false;
  /** The position of the last batch that this object has committed. */
  position: Position = 0;

  constructor(index: number, location: ShardLocation) {
    this.index = index;
    this.store = location.store;
    this.records = location.store.system(RECORDS);
    this.location = location;
  }

  async apply(commands: readonly SingleInput[], options: ApplyOptions = {}): Promise<Commit> {
    const commit = await this.location.base.commit(...this.location.inBase(commands, options));
    this.position = commit.sequence;
    return commit;
  }

  test(commands: readonly SingleInput[], options: ApplyOptions): Promise<Commit> {
    return this.apply(commands, options);
  }

  requireSpace(): number {
    return 0;
  }

  /** Does nothing: the commits of such a store resolve when they are durable. */
  async sync(): Promise<void> {}

  async flush(): Promise<void> {}

  settle(): void {}

  pending(): PendingWrites {
    return { whenDone: () => this.flush(), flushSync: () => undefined };
  }

  nextVersion(): undefined {
    return undefined;
  }

  isDurable(): boolean {
    return true;
  }
}
