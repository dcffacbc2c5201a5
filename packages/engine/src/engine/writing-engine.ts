/**
 * The writing calls of an engine: each makes a command from its arguments and applies it. A `*Sync` call
 * returns when the write is visible, the others resolve when it has the requested durability.
 */
import type { Durability } from '@htkv/replication';
import {
  changesState,
  type ApplyOutcome,
  type BatchCommand,
  type Command,
  type SingleCommand,
} from '@htkv/state';

import type { Clock } from '../base/clock.ts';
import type { Commit } from '../base/commit.ts';
import type { Committer } from '../commit/committer.ts';
import type { WritesLost } from '../commit/lost-writes.ts';
import type { ExpiryOptions } from '../input/atomic-options.ts';
import {
  pooledCommand,
  type BatchInput,
  type CommandInput,
  type SingleInput,
} from '../input/command-input.ts';
import type { CommitOptions } from '../input/commit-options.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import type { EntryInput } from '../input/many-input.ts';
import { TextScratch } from '../input/text-scratch.ts';
import { batchCommand, deleteCommand, NO_OPTIONS, putBatch, setCommand } from '../input/write-commands.ts';
import {
  checkSubmitOptions,
  type BatchOptions,
  type DeleteOptions,
  type DurabilityOption,
  type PutOptions,
} from '../input/write-options.ts';
import { checkFunction } from '../read/read-with.ts';
import { commitCommand, commitWithReceipt } from '../store/commit-command.ts';
import type { CallsUnderWay } from '../transaction/calls-under-way.ts';
import type { Applied } from '../transaction/run-transaction.ts';
import { entryOfCommits, type ApplyCommitsOptions } from '../write/entry-commits.ts';
import { entryOfCommands, type AppliedEntry, type ExtraWrites } from '../write/log-entry.ts';
import type { WriteCalls } from '../write/writes.ts';
import { ConvenientEngine } from './convenient-engine.ts';

/**
 * Makes further commands from the result of a commit, such as a record of it. They are applied before any other write, and
 * become durable with the commit unless a segment ends between the two, or the log in memory is full.
 */
export type FollowUp = (commit: Commit<number>) => readonly SingleInput[];

/** The parts of an engine that writing uses. */
export interface WritingParts {
  readonly clock: Clock;
  readonly committer: Committer;
  readonly writes: WriteCalls;
  readonly calls: CallsUnderWay;
  /** The durability that promises wait for by default. */
  readonly durability: Durability;
}

export abstract class WritingEngine extends ConvenientEngine {
  protected readonly writing: WritingParts;
  /** Apart from that of reads: the configured clock may read in the middle of a write. */
  readonly #scratch = new TextScratch();

  /** Takes {@link WritingParts}. The type does not say so, because the parts of an engine are internal. */
  constructor(made: object) {
    const writing = made as WritingParts;
    super(writing.calls, made);
    this.writing = writing;
  }

  async put(key: BytesLike, value: BytesLike, options: PutOptions = NO_OPTIONS): Promise<ApplyOutcome> {
    const command = this.#setCommand(key, value, options);
    const outcome = this.writing.writes.single(command);
    await this.#settled(options, command.key);
    return outcome;
  }

  async delete(key: BytesLike, options: DeleteOptions = NO_OPTIONS): Promise<ApplyOutcome> {
    const command = deleteCommand(this.#scratch.key(key), options);
    const outcome = this.writing.writes.single(command);
    await this.#settled(options, command.key);
    return outcome;
  }

  submit(command: SingleInput, options?: DurabilityOption): Promise<ApplyOutcome>;
  submit(command: BatchInput, options?: DurabilityOption): Promise<readonly ApplyOutcome[]>;
  submit(command: CommandInput, options?: DurabilityOption): Promise<ApplyOutcome | readonly ApplyOutcome[]>;
  async submit(
    command: CommandInput,
    options: DurabilityOption = NO_OPTIONS,
  ): Promise<ApplyOutcome | readonly ApplyOutcome[]> {
    checkSubmitOptions(options);
    const checked = pooledCommand(command);
    const outcome = this.#apply(checked);
    await this.#settled(options, checked.type === 'batch' ? undefined : checked.key);
    return outcome;
  }

  async submitBatch(
    commands: readonly SingleInput[],
    options: BatchOptions = NO_OPTIONS,
  ): Promise<readonly ApplyOutcome[]> {
    const outcomes = this.writing.writes.batch(batchCommand(commands, options));
    await this.#settled(options);
    return outcomes;
  }

  /**
   * Calls `listener` when writes were lost that had been visible: a full device rolls back what was not durable yet. Returns a
   * function that removes the listener. Lost writes that are awaited reject as well.
   */
  onWritesLost(listener: (lost: WritesLost) => void): () => void {
    this.requireOpen();
    checkFunction(listener, 'listener');
    const { listeners } = this.writing.committer.lost;
    const own = (lost: WritesLost): void => listener(lost);
    listeners.add(own);
    return () => void listeners.delete(own);
  }

  /**
   * Applies sets and deletes as one atomic unit, and tells what `submitBatch` does not: whether anything was applied, which
   * keys were present, the versions that were written, and the place in the commit order.
   */
  async commit(
    commands: readonly SingleInput[],
    options: CommitOptions = NO_OPTIONS,
    followUp?: FollowUp,
  ): Promise<Commit<number>> {
    const result = this.#commit(commands, options, followUp);
    await this.#settled(options);
    return result;
  }

  /** As {@link commit}, but returns when the writes are visible. */
  commitSync(
    commands: readonly SingleInput[],
    options: CommitOptions = NO_OPTIONS,
    followUp?: FollowUp,
  ): Commit<number> {
    const result = this.#commit(commands, options, followUp);
    this.writing.writes.settle(options.durability ?? 'memory');
    return result;
  }

  /**
   * Applies an entry of a replicated log: commands with versions and timestamps, each judged by itself, and what `extraWrites`
   * makes of their outcomes, all as one atomic unit. An engine opened as `follower` takes no other writes.
   */
  async applyEntry(
    commands: readonly CommandInput[],
    extraWrites?: ExtraWrites,
    options: DurabilityOption = NO_OPTIONS,
  ): Promise<AppliedEntry> {
    checkSubmitOptions(options);
    const [outcomes, sequence] = this.writing.writes.entry(entryOfCommands(commands, extraWrites));
    await this.#settled(options);
    return { outcomes, sequence };
  }

  /**
   * Applies an entry of a replicated log whose batches lack versions and timestamps, as one atomic unit, and returns the result of
   * each when it is visible. Engines with the same state, `tombstoneGraceBy: 'commands'` and `now` get the same results.
   */
  applyCommitsSync(batches: readonly BatchInput[], options: ApplyCommitsOptions): Commit<number>[] {
    const [commits] = this.writing.writes.entry(entryOfCommits(batches, options));
    this.writing.writes.settle('memory');
    return commits;
  }

  async putMany(
    entries: Iterable<EntryInput>,
    options: ExpiryOptions = NO_OPTIONS,
  ): Promise<readonly ApplyOutcome[]> {
    const outcomes = this.writing.writes.batch(putBatch(entries, options, this.writing.clock));
    await this.#settled(options);
    return outcomes;
  }

  putSync(key: BytesLike, value: BytesLike, options: PutOptions = NO_OPTIONS): ApplyOutcome {
    const outcome = this.writing.writes.single(this.#setCommand(key, value, options));
    this.writing.writes.settle(options.durability ?? 'memory');
    return outcome;
  }

  putManySync(entries: Iterable<EntryInput>, options: ExpiryOptions = NO_OPTIONS): readonly ApplyOutcome[] {
    return this.applySync(putBatch(entries, options, this.writing.clock), options);
  }

  deleteSync(key: BytesLike, options: DeleteOptions = NO_OPTIONS): ApplyOutcome {
    const outcome = this.writing.writes.single(deleteCommand(this.#scratch.key(key), options));
    this.writing.writes.settle(options.durability ?? 'memory');
    return outcome;
  }

  submitSync(command: SingleInput, options?: DurabilityOption): ApplyOutcome;
  submitSync(command: BatchInput, options?: DurabilityOption): readonly ApplyOutcome[];
  submitSync(command: CommandInput, options?: DurabilityOption): ApplyOutcome | readonly ApplyOutcome[];
  submitSync(
    command: CommandInput,
    options: DurabilityOption = NO_OPTIONS,
  ): ApplyOutcome | readonly ApplyOutcome[] {
    checkSubmitOptions(options);
    const outcome = this.#apply(pooledCommand(command));
    this.writing.writes.settle(options.durability ?? 'memory');
    return outcome;
  }

  submitBatchSync(
    commands: readonly SingleInput[],
    options: BatchOptions = NO_OPTIONS,
  ): readonly ApplyOutcome[] {
    return this.applySync(batchCommand(commands, options), options);
  }

  protected override commitBatch(command: BatchCommand, options: DurabilityOption): Applied | undefined {
    if (!this.writing.writes.batch(command).every(changesState)) return undefined;
    return { whenDone: this.#settled(options) };
  }

  protected override applySync(command: BatchCommand, options: DurabilityOption): readonly ApplyOutcome[] {
    const outcomes = this.writing.writes.batch(command);
    this.writing.writes.settle(options.durability ?? 'memory');
    return outcomes;
  }

  #setCommand(key: BytesLike, value: BytesLike, options: PutOptions): SingleCommand {
    return setCommand(this.writing.clock, this.#scratch.key(key), this.#scratch.value(value), options);
  }

  #commit(
    commands: readonly SingleInput[],
    options: CommitOptions,
    followUp: FollowUp | undefined,
  ): Commit<number> {
    const { writes } = this.writing;
    const command = commitWithReceipt(commands, options);
    if (followUp === undefined) return writes.commit(command);
    checkFunction(followUp, 'followUp');
    return this.withLock(() => {
      const result = writes.commit(command, true);
      try {
        writes.commit(commitCommand(followUp(result), NO_OPTIONS));
      } catch (error) {
        // The first commit stays, and has to become durable.
        writes.settle('memory');
        throw error;
      }
      return result;
    });
  }

  #apply(command: Command): ApplyOutcome | readonly ApplyOutcome[] {
    const { writes } = this.writing;
    return command.type === 'batch' ? writes.batch(command) : writes.single(command);
  }

  /** Resolves when the write has the requested durability, and no transaction holds a lock on `key`. */
  #settled({ durability = this.writing.durability }: DurabilityOption, key?: Uint8Array): Promise<void> {
    const settled = this.writing.writes.settled(durability);
    return key === undefined ? settled : this.writing.calls.locks.behind(key, settled);
  }
}
