/** The cluster as a `KvStore`: writes go through the log, and reads come from the replica, after a barrier, under a lease, or at once. */
import {
  BaseStore,
  type ApplyOutcome,
  type Awaitable,
  type BatchInput,
  type BytesLike,
  type CommandInput,
  type Commit,
  type CommitOptions,
  type DurabilityOption,
  type Entry,
  type ExpiryWatch,
  type ExpiryWatchOptions,
  type KvStore,
  type PortableSnapshot,
  type Position,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
  type StoreWatch,
  type SyncStore,
  type WatchOptions,
} from '@htkv/engine';
import { isDamage, systemKeysOf, type EngineState } from '@htkv/engine/internal';
import { checkKnownOptions, keyBytes } from '@htkv/store';
import type { BatchCommand } from '@htkv/state';
import { ArgumentTypeError, withOwnBytes } from '@htkv/state/internal';
import {
  allKeyBytes,
  BACKEND,
  checkRange,
  commandFrom,
  commitCommand,
  countInSlices,
  holdState,
  inMilliseconds,
  NOT_JSON,
  optionsOf,
  PrefixedStore,
  WATCH_NAMES,
  withInherited,
  sequenceOf,
  PLAIN_BACKEND,
  skipKeys,
  stateLost,
  ViewState,
  wholeOf,
  type Backend,
  type Clocked,
  type ReplicatedKeys,
} from '@htkv/store/internal';

import { clusterFailure } from '../base/failure.ts';
import { refusalUnder } from '../peers/protocol.ts';
import { originOf } from '../log/origin.ts';
import { checkRequestId, encodeCommit } from '../replica/check-commit.ts';
import { KEYS_PER_CHECK } from '../shards/repairer.ts';
import type { RunningNode } from '../start/running-node.ts';
import { ClusterWatch } from './cluster-watch.ts';

export interface ClusterCommitOptions extends Omit<CommitOptions, 'receipt'> {
  /**
   * Makes the commit idempotent: for ten minutes, a commit with the same id at any node returns the first
   * result.
   */
  readonly requestId?: string | undefined;
}

export interface GetEntriesOptions {
  /** Called with the total length of the values so far, where possible before they are fetched. It may throw to end the read. */
  readonly onBytes?: ((bytes: number) => void) | undefined;
}

/** The interface shared by {@link ClusterStore} and its `local` view. */
export interface ClusterKvStore extends KvStore {
  commit(commands: readonly SingleInput[], options?: ClusterCommitOptions): Promise<Commit<number>>;
  /** Reads the entries of `keys` atomically, like `getMany`, and returns them in the same order. */
  getEntries(keys: Iterable<BytesLike>, options?: GetEntriesOptions): Promise<(Entry | undefined)[]>;
  /**
   * Takes a portable snapshot that includes the values stored on other nodes. Dispose of it after reading.
   */
  takeSnapshot(): Promise<PortableSnapshot>;
}

export interface ClusterViewContext {
  readonly running: RunningNode;
  readonly isLocal: boolean;
  /** The replica's system keys, if this is a view of system keys. */
  readonly systemKeys?: SyncStore | undefined;
  /** Set if it reads one state. */
  readonly held?: HeldReplica | undefined;
}

const SUPPORTS: StoreSupport = Object.freeze({
  writes: true,
  ranges: true,
  watch: true,
  synchronous: false,
  systemKeys: true,
  replicated: true,
});

export class ClusterView extends BaseStore implements ClusterKvStore {
  readonly supports: StoreSupport = SUPPORTS;
  /** @internal */
  [BACKEND]: Backend = {
    ...PLAIN_BACKEND,
    skip: (range) => this.#read(() => skipKeys(this.#readKeys, range), []),
    holdState: () => this.#holdState(),
  };
  readonly #context: ClusterViewContext;
  readonly #keys: SyncStore;

  /** `parts` is a {@link ClusterViewContext}, declared as `object` because that type is internal. */
  constructor(parts: object) {
    super();
    this.#context = parts as ClusterViewContext;
    this.#keys = this.#context.systemKeys ?? this.#context.running.node.replica.engine;
  }

  /** @internal The same keys in this node's engine. Namespaces read their names through it. */
  get localKeys(): SyncStore {
    return this.#keys;
  }

  async getEntry(key: BytesLike): Promise<Entry | undefined> {
    const bytes = withOwnBytes(keyBytes(key));
    return this.#read(() => this.#entryOf(bytes), [bytes]);
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    return (await this.getEntries(keys)).map((entry) => entry?.value);
  }

  async getEntries(
    keys: Iterable<BytesLike>,
    options: GetEntriesOptions = {},
  ): Promise<(Entry | undefined)[]> {
    checkKnownOptions(options, ['onBytes'], 'options');
    const { onBytes } = options;
    if (onBytes !== undefined && typeof onBytes !== 'function')
      throw new ArgumentTypeError('onBytes must be a function');
    const { systemKeys, running, held } = this.#context;
    const all = withOwnBytes(allKeyBytes(keys));
    return this.#read(
      () =>
        systemKeys === undefined && held === undefined
          ? running.values.getEntries(all, onBytes)
          : Promise.all(all.map(async (key) => this.#entryOf(key))),
      all,
    );
  }

  override async has(key: BytesLike): Promise<boolean> {
    const bytes = withOwnBytes(keyBytes(key));
    return this.#read(() => this.#readKeys.has(bytes), [bytes]);
  }

  override async hasMany(keys: Iterable<BytesLike>): Promise<boolean[]> {
    const all = withOwnBytes(allKeyBytes(keys));
    return this.#read(() => this.#readKeys.hasMany(all), all);
  }

  override async count(range?: RangeOptions): Promise<number> {
    checkRange(range);
    const own = withOwnBytes(range);
    return this.#read(() => countInSlices(this.#readKeys, own), []);
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    const { systemKeys, running, held } = this.#context;
    return this.#range(range, (own) =>
      systemKeys === undefined
        ? running.values.fullEntries(own, held?.state)
        : this.#readKeys.fullEntries(own),
    );
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#range(range, (own) => this.#readKeys.keys(own));
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#range(range, (own) => this.#readKeys.versions(own));
  }

  /** One barrier serves all reads of the state. */
  #holdState(): ViewState {
    const held = new HeldReplica(() => this.#beforeRead(), this.#keys);
    return new ViewState(new ClusterView({ ...this.#context, held }), held);
  }

  async commit(
    commands: readonly SingleInput[],
    options: ClusterCommitOptions = {},
  ): Promise<Commit<number>> {
    checkKnownOptions(
      options,
      ['durability', 'atomic', 'conditions', 'ranges', 'freesRoom', 'requestId'],
      'options',
    );
    const { requestId, ...others } = options;
    if (requestId !== undefined) checkRequestId(requestId);
    const { freesRoom = false, ...batch } = inMilliseconds(commitCommand(commands, others), this);
    return this.#submit(batch, requestId, freesRoom);
  }

  override submit(command: SingleInput, options?: DurabilityOption): Promise<ApplyOutcome>;
  override submit(command: BatchInput, options?: DurabilityOption): Promise<readonly ApplyOutcome[]>;
  override submit(
    command: CommandInput,
    options?: DurabilityOption,
  ): Promise<ApplyOutcome | readonly ApplyOutcome[]>;
  /** Also accepts batches with range conditions, as `CommandSubmitter` requires. */
  override async submit(
    command: CommandInput,
    options: DurabilityOption = {},
  ): Promise<ApplyOutcome | readonly ApplyOutcome[]> {
    if (command?.type !== 'batch' || command.ranges === undefined) return super.submit(command, options);
    checkKnownOptions(options, ['durability'], 'options');
    commitCommand([], options);
    if (command.timestamp !== undefined) {
      throw new ArgumentTypeError(
        "a batch cannot have a timestamp in a cluster, because conditions use the log's time",
      );
    }
    return (await this.#submit(inMilliseconds(commandFrom(command), this) as BatchCommand, undefined, false))
      .outcomes;
  }

  /** Positions are the same on every node. Call `reach` before using a position from another node. */
  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  watch(options?: WatchOptions<Position>): ExpiryWatch<Position> {
    const { node } = this.#context.running;
    node.requireOpen();
    const { id, position } = node.replica.mark;
    // Position 0 precedes the first write.
    const own =
      sequenceOf(options?.since) === 0
        ? { ...withInherited(options!, WATCH_NAMES), since: originOf(id) }
        : options;
    return new ClusterWatch(this.#keys.watch(own), Number(sequenceOf(own?.since) ?? position));
  }

  override system(name: string): KvStore {
    this.#context.running.node.requireOpen();
    const { keys } = wholeOf(this.#keys.system(name));
    const systemKeys = systemKeysOf(this.#context.running.node.replica.engine);
    const all = new ClusterView({ ...this.#context, systemKeys }) satisfies ReplicatedKeys & Clocked;
    return new PrefixedStore(all, keys);
  }

  async takeSnapshot(): Promise<PortableSnapshot> {
    await this.#beforeRead();
    const { backups, node } = this.#context.running;
    const snapshot = await backups.take();
    try {
      node.requireRunning();
      return snapshot;
    } catch (error) {
      snapshot[Symbol.dispose]();
      throw error;
    }
  }

  /** Does nothing: the node stays open. */
  async close(): Promise<void> {}

  /** The log's current time in milliseconds since the epoch, used for expiry and `ttl`. */
  override now(): number {
    return this.#context.running.node.now();
  }

  #submit(batch: BatchCommand, requestId: string | undefined, freesRoom: boolean): Promise<Commit<number>> {
    const { running, systemKeys } = this.#context;
    const stored = systemKeys === undefined ? batch : onSystemKeys(batch);
    const bytes = encodeCommit(stored);
    const { shortage } = running.monitor;
    const needsSpace =
      shortage !== undefined && !freesRoom && batch.commands.some(({ type }) => type === 'set');
    const refusal = needsSpace
      ? clusterFailure('CLUSTER_NO_SPACE', shortage)
      : (refusalUnder(running.members, stored) ?? running.repairer.refusalOf(stored));
    // A repeated request writes nothing, and must learn that it was applied.
    if (
      refusal !== undefined &&
      (requestId === undefined || running.node.replica.resultOf(requestId) === undefined)
    )
      throw refusal;
    return running.node.submit({ batch: bytes, requestId });
  }

  /** If one of `keys` is damaged, it is repaired, and the read is repeated. */
  async #read<Result>(read: () => Awaitable<Result>, keys: readonly Uint8Array[]): Promise<Result> {
    await this.#beforeRead();
    for (let isRepeated = false; ; isRepeated = true) {
      try {
        const result = await read();
        this.#context.running.node.requireRunning();
        return result;
      } catch (error) {
        if (!isDamage(error)) throw error;
        await this.#repair(error, isRepeated ? undefined : () => keys);
      }
    }
  }

  /** Without `keys`, a repair was tried already, and this throws what the caller gets. */
  async #repair(damage: Error, keys: (() => readonly Uint8Array[]) | undefined): Promise<void> {
    const { running, systemKeys, held } = this.#context;
    try {
      if (keys !== undefined) {
        await running.repairer.repair(keys(), systemKeys && true);
        // A held state keeps the damaged record.
        if (held !== undefined) throw stateLost(damage);
        return;
      }
    } catch (error) {
      if (!isDamage(error)) throw error;
    } finally {
      running.node.requireRunning();
    }
    // With this code a client tries another node.
    const hasOthers = running.members.list.nodes.some((node) => node !== running.node.name);
    throw hasOthers
      ? clusterFailure(
          'CLUSTER_VALUE_UNAVAILABLE',
          'its copy on this node is damaged; try another node',
          damage,
        )
      : damage;
  }

  #beforeRead(): Promise<void> | void {
    const { running, isLocal, held } = this.#context;
    if (!isLocal && held === undefined) return running.node.beforeRead();
    running.node.requireOpen();
    return held?.taken;
  }

  /** What is read, after {@link #beforeRead}. */
  get #readKeys(): KvStore {
    return this.#context.held?.state ?? this.#keys;
  }

  #entryOf(key: Uint8Array): Awaitable<Entry | undefined> {
    const { systemKeys, running, held } = this.#context;
    return systemKeys === undefined
      ? running.values.getEntry(key, held?.state)
      : this.#readKeys.getEntry(key);
  }

  /** Each iteration passes a barrier of its own. At damage, the next keys are repaired, and it continues after its last item. */
  #range<Item extends Uint8Array | readonly [Uint8Array, unknown]>(
    range: RangeOptions | undefined,
    open: (range: RangeOptions | undefined) => AsyncIterable<Item>,
  ): StoreRange<Item> {
    const checked = checkRange(range);
    const { node } = this.#context.running;
    const beforeRead = (): Promise<void> | void => this.#beforeRead();
    const repair = (damage: Error, rest: RangeOptions | undefined): Promise<void> =>
      this.#repair(damage, rest && (() => this.#keys.keys({ ...rest, limit: 2 * KEYS_PER_CHECK }).toArray()));
    async function* items(): AsyncGenerator<Item, void, undefined> {
      await beforeRead();
      let [count, repairedAt] = [0, -1];
      let last: Uint8Array | undefined;
      for (let rest = optionsOf(checked); ;) {
        try {
          for await (const item of open(rest)) {
            node.requireRunning();
            count += 1;
            // The caller owns the key, and may change it.
            last = (item instanceof Uint8Array ? item : item[0]).slice();
            yield item;
          }
          return node.requireRunning();
        } catch (error) {
          node.requireRunning();
          if (!isDamage(error)) throw error;
          rest = optionsOf(checked, checked.limit - count, last);
          await repair(error, count === repairedAt ? undefined : rest);
          repairedAt = count;
        }
      }
    }
    return {
      [Symbol.asyncIterator]: items,
      ...NOT_JSON,
      async toArray() {
        const all: Item[] = [];
        for await (const item of items()) all.push(item);
        return all;
      },
    };
  }
}

/** A state of the replica, which is taken once a barrier has passed. */
class HeldReplica {
  /** Undefined if there was no barrier. */
  readonly taken: Promise<void> | undefined;
  #state: EngineState | undefined;
  #isReleased = false;

  constructor(barrier: () => Promise<void> | void, keys: SyncStore) {
    const take = (): void => {
      if (!this.#isReleased) this.#state = holdState(keys) as EngineState;
    };
    const passed = barrier();
    if (passed instanceof Promise) (this.taken = passed.then(take)).catch(() => undefined);
    else take();
  }

  get state(): EngineState {
    if (this.#state === undefined) throw stateLost();
    return this.#state;
  }

  release(): void {
    this.#isReleased = true;
    this.#state?.release();
  }
}

function onSystemKeys(batch: BatchCommand): BatchCommand {
  const marked = <Item>(item: Item): Item & { readonly system: true } => ({ ...item, system: true });
  const { commands, conditions, ranges } = batch;
  return {
    ...batch,
    commands: commands.map(marked),
    conditions: conditions?.map(marked),
    ranges: ranges?.map(marked),
  };
}
