/**
 * The shards of a store with everything that their threads share: the layout of keys, running writes, and batches over several
 * shards. The calls of a store are built on it.
 *
 * One rule keeps them atomic: what a commit has read in another shard is on disk before the commit is written, and no call sees
 * a shard without its part of a batch. A call waits for a running batch, and gets the `MissingWrites` of an unfinished one.
 */
import type { Awaitable, Commit, CommitOptions, Durability, KvStore, SingleInput } from '@htkv/engine';
import type { PendingWrites } from '@htkv/engine/internal';
import { withOwnBytes } from '@htkv/state/internal';
import {
  isUnreadableKey,
  mayBeRefused,
  run,
  runAtOnce,
  wait,
  withContext,
  type Steps,
  type WriteContext,
} from '@htkv/store/internal';

import { notSupported } from '../base/failure.ts';
import type { PartWriting } from '../commit/apply-parts.ts';
import { BatchSlots } from '../commit/batch-slots.ts';
import { commitAcross, type ShardedBatch } from '../commit/commit-across.ts';
import { MissingWrites } from '../commit/missing-writes.ts';
import { UnfinishedBatches } from '../commit/unfinished-batches.ts';
import { keyHash } from '../placement/key-hash.ts';
import type { LayoutBoard, LayoutWriter } from '../placement/layout-board.ts';
import type { Layout } from '../placement/layout.ts';
import { findIn, routingHash, type RoutedKey } from '../placement/routed-key.ts';
import type { BatchRecord } from '../records/batch-record.ts';
import { moveKeys } from '../resize/move-keys.ts';
import type { EngineShard, Shard } from '../shard/shard.ts';
import type { Shards } from '../shard/shards.ts';
import { SystemNames } from '../shard/system-names.ts';
import type { WatchedShards } from '../watch/merged-changes.ts';
import { textAfter, type ShardPositions } from '../watch/position-text.ts';
import { beginOf } from './open-shards.ts';

/** Stands for a result: a batch must be completed first. */
const INCOMPLETE = Symbol('incomplete');
/** Stands for a result: there is a new layout. */
const OUTDATED = Symbol('outdated');

/** `pending` has its writes, and those that it has seen. */
type AppliedBatch = Commit & { readonly pending: readonly PendingWrites[] };

/** A read of one key in a shard. */
export type KeyRead<Found> = (shard: Shard, missing: MissingWrites) => Awaitable<Found>;

/** A write of one key in the store below a shard. */
export type KeyWrite<Value, Options, Result> = (
  store: KvStore,
  key: Uint8Array,
  value: Value,
  options: Options,
) => Promise<Result>;

export class ShardGroup implements WatchedShards {
  readonly shards: Shards;
  readonly board: LayoutBoard;
  readonly slots: BatchSlots;
  readonly #names = new SystemNames();
  readonly #waiting = new Set<() => void>();
  readonly #unfinished: UnfinishedBatches;
  isOpen = true;
  /** Attaches the shards that a layout has and this thread lacks. */
  readonly #reach: (count: number) => void;

  constructor(shards: Shards, board: LayoutBoard, reach: (count: number) => void) {
    this.shards = shards;
    this.board = board;
    this.slots = new BatchSlots(board);
    this.#unfinished = new UnfinishedBatches(
      shards,
      board,
      () => void this.complete().catch(() => undefined),
    );
    this.#reach = reach;
  }

  /** Gives each shard the parts of batches that it lacks, or rejects. */
  async complete(): Promise<void> {
    if (this.isOpen) await this.run(this.alone(this.shards.all, (missing) => wait(missing.requireNone())));
  }

  /** Whether the shard may lack its part of a batch, so that it must not be used directly. */
  isMarked({ index }: Shard): boolean {
    if (this.shards.isShared) this.board.waitForBatch(index);
    return this.board.isMarked(index);
  }

  lacks(shard: EngineShard, batch: BatchRecord): boolean {
    return this.isMarked(shard) && runAtOnce(this.#missingIn([shard])).lacks(shard, batch);
  }

  /** Ends watches. */
  end(): void {
    this.isOpen = false;
    this.#unfinished.end();
    this.shards.end();
    for (const wake of this.#waiting) wake();
  }

  onEnd(wake: () => void): () => void {
    this.#waiting.add(wake);
    return () => void this.#waiting.delete(wake);
  }

  /** All shards; only valid if they are engines. */
  get all(): readonly EngineShard[] {
    return this.shards.all as readonly EngineShard[];
  }

  beginOf(shard: EngineShard, serial: number): number {
    return beginOf(shard, serial);
  }

  get layout(): Layout {
    return this.#reached(this.board.layout);
  }

  /** The shards that hold keys. While keys move, those that they leave come first. */
  inReadingOrder({ from, to, width }: Layout): readonly Shard[] {
    const shards = this.shards.all.slice(0, width);
    return from <= to ? shards : shards.reverse();
  }

  /** What `read` finds of a key: in its shard, or in the one that it is moved to. */
  find<Found>(key: Uint8Array, read: KeyRead<Found>): Awaitable<Found> {
    const { layout } = this;
    if (!this.shards.areEngines || layout.isMoving) return this.run(this.#search(key, read));
    const shard = this.shards.at(layout.source(keyHash(key)));
    if (this.board.isMarked(shard.index)) return this.run(this.#search(key, read));
    const found = read(shard, MissingWrites.NONE);
    const isFound = !isAbsent(found) || this.board.layout === layout;
    return isFound ? found : this.run(this.#search(key, read));
  }

  /** Without `missing`, it waits for the running batch of each shard. */
  *findBy<Found>(
    layout: Layout,
    key: Uint8Array,
    read: KeyRead<Found>,
    missing?: MissingWrites,
  ): Steps<Found> {
    const hash = keyHash(key);
    const [source, target] = [this.shards.at(layout.source(hash)), this.shards.at(layout.target(hash))];
    const found = yield* wait(read(source, missing ?? (yield* this.#missingIn([source]))));
    if (!isAbsent(found) || target === source) return found;
    return yield* wait(read(target, missing ?? (yield* this.#missingIn([target]))));
  }

  /**
   * Looks a key up until the layout has not changed during the search; only then is a key known to be
   * absent.
   */
  *#search<Found>(key: Uint8Array, read: KeyRead<Found>): Steps<Found> {
    for (;;) {
      const { layout } = this;
      const found = yield* this.findBy(layout, key, read);
      if (!isAbsent(found) || this.board.layout === layout) return found;
    }
  }

  /** Runs steps that read several shards, between two batches. If a batch interferes, they run again while writers wait. */
  *betweenBatches<Result>(steps: (layout: Layout, missing: MissingWrites) => Steps<Result>): Steps<Result> {
    const { board, layout } = this;
    const { turn } = board;
    const missing = this.#unfinished.known(this.shards.all);
    if (missing !== undefined) {
      const result = yield* steps(layout, missing);
      if (board.turn === turn && board.layout === layout) return result;
    }
    return yield* this.still(steps);
  }

  /** {@link betweenBatches} for steps that iterate over a range, which shows the commits of other threads in its own shard as they come. */
  *betweenCommits<Result>(steps: (layout: Layout, missing: MissingWrites) => Steps<Result>): Steps<Result> {
    if (!this.shards.isShared) return yield* this.betweenBatches(steps);
    const { all } = this.shards;
    const before = all.map(({ position }) => position);
    const result = yield* this.betweenBatches(steps);
    return before.every((position, at) => all[at]!.position === position) ? result : yield* this.still(steps);
  }

  /** Checked arguments that stay valid until the shards have used them: engines do so at once, other stores get a copy. */
  kept<Input>(lent: Input): Input {
    return this.shards.areEngines ? lent : withOwnBytes(lent);
  }

  /** Runs steps; for engines at once. */
  run<Result>(steps: Steps<Result>): Awaitable<Result> {
    return this.shards.areEngines ? runAtOnce(steps) : run(steps);
  }

  /**
   * Writes to the shard of `key`: `call` gets the store below it, the key there, `value` and `options`. In an engine, the write
   * has taken effect when this returns.
   */
  write<Value, Options, Result>(
    key: Uint8Array,
    value: Value,
    options: Options,
    call: KeyWrite<Value, Options, Result>,
  ): Promise<Result> {
    this.shards.requireCertain();
    const hash = keyHash(key);
    const writer = this.#enter(hash);
    const { layout } = writer;
    const shard = this.shards.at(writer.shard);
    const { location } = shard;
    if (!shard.isImmediate || layout.isMoving) {
      return this.#writeLater([key, value, options], call, shard, layout).finally(() =>
        this.board.leave(writer),
      );
    }
    try {
      if (!this.shards.isShared && !this.board.isMarked(shard.index))
        return call(location.base, location.keyInBase(key), value, options);
      return this.#writeTo(shard, [{ key }], () =>
        call(location.base, location.keyInBase(key), value, options),
      );
    } finally {
      this.board.leave(writer);
    }
  }

  /** Commits a batch. One that concerns a single shard costs what it costs there. */
  async commit(
    lent: ShardedBatch,
    durability: Durability | undefined,
    context?: WriteContext,
  ): Promise<Commit> {
    if (lent.commands.length > 0) this.shards.requireCertain();
    const noted = this.#names.note(this.shards.at(0), lent);
    const batch = noted === undefined ? this.kept(lent) : withOwnBytes(lent);
    const { commands, conditions = [], ranges = [], atomic, freesRoom } = batch;
    if (noted !== undefined) await noted;
    const keys: readonly RoutedKey[] = [...commands, ...conditions];
    const writer = this.#enter(keys[0] === undefined ? 0 : routingHash(keys[0]));
    const { layout } = writer;
    const order = this.inReadingOrder(layout);
    const home = (key: RoutedKey): Shard => this.shards.at(layout.target(routingHash(key)));
    const concerned = ranges.length > 0 ? order : [...new Set(keys.map(home))];
    const leave = (): void => this.board.leave(writer);
    const before = this.positions;
    if (concerned.length === 1 && ranges.length === 0 && !layout.isMoving) {
      const shard = concerned[0]!;
      const call = (): Promise<Commit> =>
        shard.store.commit(commands, withContext({ atomic, conditions, durability, freesRoom }, context));
      const commit = await this.#writeCounted(shard, keys, call, leave);
      return { ...commit, sequence: textAfter(before, [[shard.index, commit.sequence]]) };
    }
    let result: AppliedBatch;
    try {
      result = await this.run(this.#commitAcross(batch, keys, layout, concerned, home, before));
    } finally {
      leave();
    }
    const { pending, ...commit } = result;
    if (commit.applied) await Promise.all(pending.map((writes) => writes.whenDone(durability)));
    return commit;
  }

  /** A commit with a receipt, which only a store of one shard takes: no other knows the result before it writes. */
  async commitWithReceipt(lent: readonly SingleInput[], lentOptions: CommitOptions): Promise<Commit> {
    const [commands, options] = this.kept([lent, lentOptions] as const);
    const writer = this.#enter(0);
    const leave = (): void => this.board.leave(writer);
    if (writer.layout.width > 1) {
      leave();
      throw notSupported('the receipt option is not supported on a store with more than one shard');
    }
    const shard = this.shards.at(0);
    const before = this.positions;
    const own = (commit: Commit): Commit => ({
      ...commit,
      sequence: textAfter(before, [[0, commit.sequence]]),
    });
    const receipt = {
      ...options.receipt!,
      describe: (commit: Commit) => options.receipt!.describe(own(commit)),
    };
    const call = (): Promise<Commit> => shard.store.commit(commands, { ...options, receipt });
    return own(await this.#writeCounted(shard, undefined, call, leave));
  }

  /** Runs steps that write, while nothing else writes to these shards. It first tries to complete their batches. */
  *alone<Result>(shards: readonly Shard[], steps: (missing: MissingWrites) => Steps<Result>): Steps<Result> {
    const { board } = this;
    const unfinished = this.#unfinished;
    const result = yield* wait(
      this.shards.alone(shards, function* (): Steps<Result | typeof INCOMPLETE> {
        if (shards.some(({ index }) => board.isMarked(index))) return INCOMPLETE;
        return yield* steps(MissingWrites.NONE);
      }),
    );
    if (result !== INCOMPLETE) return result;
    return yield* this.#allAlone(function* () {
      return yield* steps(yield* unfinished.complete());
    });
  }

  /** Runs steps that read, while nothing writes to any shard, with the layout of that moment. */
  *still<Result>(steps: (layout: Layout, missing: MissingWrites) => Steps<Result>): Steps<Result> {
    const { shards } = this;
    const unfinished = this.#unfinished;
    return yield* this.#allAlone(function* (layout) {
      return yield* steps(layout, unfinished.known(shards.all) ?? (yield* unfinished.complete()));
    });
  }

  *#allAlone<Result>(steps: (layout: Layout) => Steps<Result>): Steps<Result> {
    const { board } = this;
    for (;;) {
      const { layout } = this;
      const result = yield* wait(
        this.shards.alone(this.shards.all, function* (): Steps<Result | typeof OUTDATED> {
          // A thread gets new shards only while it holds no lock.
          return board.layout === layout ? yield* steps(layout) : OUTDATED;
        }),
      );
      if (result !== OUTDATED) return result;
    }
  }

  /** What a read of these shards has to add, once their running batches have ended. */
  *#missingIn(shards: readonly Shard[]): Steps<MissingWrites> {
    if (!shards.some((shard) => this.isMarked(shard))) return MissingWrites.NONE;
    return this.#unfinished.known(shards) ?? (yield* this.still((_, missing) => wait(missing)));
  }

  /** Calls `write`, which uses `keys` in one shard, unless an unfinished batch has one of them. Undefined stands for any key. */
  #writeTo<Result>(
    shard: Shard,
    keys: readonly RoutedKey[] | undefined,
    write: () => Promise<Result>,
  ): Promise<Result> {
    const { board, shards } = this;
    // The result is wrapped, because the steps of engines must not wait.
    const checked = function* (missing: MissingWrites): Steps<[Promise<Result>]> {
      if (keys === undefined) missing.requireNone();
      else missing.requireNoneOf(keys);
      const written = write();
      if (!shards.areEngines) yield* wait(written);
      return [written];
    };
    const written = shards.beside<unknown>(shard, () => (board.isMarked(shard.index) ? INCOMPLETE : write()));
    if (shards.areEngines)
      return written === INCOMPLETE
        ? runAtOnce(this.alone([shard], checked))[0]
        : (written as Promise<Result>);
    return Promise.resolve(written).then(async (result) =>
      result === INCOMPLETE ? (await run(this.alone([shard], checked)))[0] : (result as Result),
    );
  }

  /** As `#writeTo`; `leave` is called when the write has taken effect or failed. */
  #writeCounted<Result>(
    shard: Shard,
    keys: readonly RoutedKey[] | undefined,
    write: () => Promise<Result>,
    leave: () => void,
  ): Promise<Result> {
    if (!shard.isImmediate) return this.#writeTo(shard, keys, write).finally(leave);
    try {
      return this.#writeTo(shard, keys, write);
    } finally {
      leave();
    }
  }

  get positions(): ShardPositions {
    const { width, serial } = this.layout;
    return { serial, sequences: this.shards.all.slice(0, width).map(({ position }) => position) };
  }

  writingBy(layout: Layout): PartWriting {
    return { board: this.board, slots: this.slots, layout };
  }

  #enter(hash: number): LayoutWriter {
    return this.board.enter((layout) => this.#reached(layout).target(hash));
  }

  #reached(layout: Layout): Layout {
    if (layout.width > this.shards.all.length) this.#reach(layout.width);
    return layout;
  }

  async #writeLater<Value, Options, Result>(
    lent: readonly [key: Uint8Array, value: Value, options: Options],
    call: KeyWrite<Value, Options, Result>,
    shard: Shard,
    layout: Layout,
  ): Promise<Result> {
    const [key, value, options] = withOwnBytes(lent);
    const { location } = shard;
    const isHome = layout.isMoving ? this.run(this.#bringHome({ key }, layout)) : undefined;
    if (isHome instanceof Promise) await isHome;
    const write = (): Promise<Result> => call(location.base, location.keyInBase(key), value, options);
    return this.#writeTo(shard, [{ key }], write);
  }

  /** Commits a batch over several shards. `before` are the positions at which it began. */
  *#commitAcross(
    batch: ShardedBatch,
    keys: readonly RoutedKey[],
    layout: Layout,
    concerned: readonly Shard[],
    home: (key: RoutedKey) => Shard,
    before: ShardPositions,
  ): Steps<AppliedBatch> {
    const writing = this.writingBy(layout);
    const shards = this.inReadingOrder(layout);
    let all = concerned;
    let left: ((key: RoutedKey) => Shard) | undefined;
    const damaged = new Set<RoutedKey>();
    if (layout.isMoving) {
      for (const [index, key] of keys.entries()) {
        try {
          yield* this.#bringHome(key, layout);
        } catch (error) {
          const command = batch.commands[index];
          if (!isUnreadableKey(error) || command === undefined || mayBeRefused(command)) throw error;
          damaged.add(command);
        }
      }
      const leave = (key: RoutedKey): Shard => this.shards.at(layout.source(routingHash(key)));
      left = leave;
      all = [...new Set([...concerned, ...keys.map(leave)])];
    }
    return yield* this.alone(all, function* (missing) {
      missing.requireNoneOf(keys, batch.ranges, batch.rangesOf);
      const result = yield* commitAcross(writing, { shards, concerned: all, home, left, damaged }, batch);
      // Others may have written to other shards in between, which a watch from here on has to show.
      const sequence = textAfter(
        before,
        all.map(({ index, position }) => [index, position]),
      );
      return { ...result, sequence, pending: concerned.map((shard) => shard.pending()) };
    });
  }

  /** Moves a key to its new shard, so that it can be written there. Requires that the layout stays. */
  *#bringHome(key: RoutedKey, layout: Layout): Steps<void> {
    const hash = routingHash(key);
    const [source, target] = [this.shards.at(layout.source(hash)), this.shards.at(layout.target(hash))];
    if (source === target) return;
    const [store, own] = findIn(source.store, key);
    const isSynced = this.board.isSynced(layout);
    if (isSynced && !this.board.isMarked(source.index) && !(yield* wait(store.has(own)))) return;
    this.shards.requireCertain();
    const writing = this.writingBy(layout);
    yield* this.alone([source, target], function* (missing) {
      missing.requireNoneOf([key]);
      // The write depends on what the source has of the key, even if that is its deletion.
      if (!isSynced) source.settle();
      yield* moveKeys(writing, source, target, [key]);
    });
  }
}

function isAbsent(found: unknown): boolean {
  return found === undefined || found === false;
}
