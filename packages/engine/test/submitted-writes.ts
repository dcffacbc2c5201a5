/**
 * Read-modify-write operations over a submitter of commands, such as a replicated log, and the reads of the
 * store that its commands reach. Each operation is a command with a condition, so it takes effect as decided or
 * not at all, in every replica alike. One that lost against another command is decided again.
 */
import { SubmittedTransactions, type SubmitBatch } from '@htkv/engine/internal';
import type { CommandSubmitter } from '@htkv/replication';
import type { Entry } from '@htkv/state';
import { copyBytes } from '@htkv/state/internal';
import {
  keyBytes,
  type Awaitable,
  type BytesLike,
  type DurabilityOption,
  type ExpiryOptions,
  type KvEngine,
  type KvReader,
  type KvTransaction,
  type RangeOptions,
  type TransactionOptions,
  type ValueChange,
} from '@htkv/store';
import {
  checkSubmitOptions,
  clearInBatches,
  consumeStep,
  durabilityOf,
  incrementStep,
  NO_OPTIONS,
  ownChange,
  Reservations,
  run,
  runStep,
  updateStep,
  checkDefinedBounds,
  type AtomicStep,
  type StepTarget,
  type SubmitDeletes,
} from '@htkv/store/internal';

export class SubmittedWrites {
  readonly #reader: KvReader;
  readonly #submitter: CommandSubmitter;
  readonly #now: () => number;
  readonly #reservations = new Reservations();
  readonly #transactions: SubmittedTransactions;

  /** A write must be visible in `reader` once `submitter` has resolved it. A `ttl` is relative to `now`. */
  constructor(reader: KvReader & Pick<KvEngine, 'snapshot'>, submitter: CommandSubmitter, now: () => number) {
    this.#reader = reader;
    this.#submitter = submitter;
    this.#now = now;
    const submit: SubmitBatch = (command, options) => submitter.submit(command, options);
    this.#transactions = new SubmittedTransactions(reader, submit, { now }, this.#reservations);
  }

  /** Runs a serializable transaction, which is submitted as one batch with conditions. */
  async transaction<Result>(
    body: (transaction: KvTransaction) => Result | Promise<Result>,
    options: TransactionOptions = NO_OPTIONS,
  ): Promise<Result> {
    return this.#transactions.run(body, options);
  }

  /** Adds to a counter, and returns the sum. */
  async increment(key: BytesLike, by = 1, options: DurabilityOption = NO_OPTIONS): Promise<number> {
    return this.#run(key, incrementStep(by), options);
  }

  /** Replaces the value of a present key, and returns the new one. */
  async update(
    key: BytesLike,
    change: ValueChange,
    options: ExpiryOptions = NO_OPTIONS,
  ): Promise<Uint8Array> {
    return this.#run(key, updateStep(ownChange(change), options, this.#now), {
      durability: options.durability,
    });
  }

  /** Deletes a key, and returns the entry that it had. */
  async consume(key: BytesLike, options: DurabilityOption = NO_OPTIONS): Promise<Entry | undefined> {
    return this.#run(key, consumeStep, options);
  }

  /**
   * Deletes the keys of a range, always in batches of up to 1,024: the maximum size of a batch depends on each store's
   * memory, and a batch that only one replica refuses would make that replica differ.
   */
  async clear(range?: RangeOptions, options: DurabilityOption = NO_OPTIONS): Promise<number> {
    checkDefinedBounds(range);
    checkSubmitOptions(options);
    const durability = durabilityOf(options);
    const submit: SubmitDeletes = (deletes) =>
      this.#submitter.submitBatch(deletes, { ...durability, atomic: 'perItem' });
    return run(clearInBatches(this.#reader.keys(range)[Symbol.iterator](), submit));
  }

  #run<Result>(key: BytesLike, step: AtomicStep<Result>, options: DurabilityOption): Awaitable<Result> {
    checkSubmitOptions(options);
    const durability = durabilityOf(options);
    const target: StepTarget = {
      getEntry: (bytes) => this.#reader.getEntry(bytes),
      submit: (command) =>
        this.#reservations.delay(command.key, {}, this.#submitter.submit(command, durability)),
    };
    return runStep(target, copyBytes(keyBytes(key)), step);
  }
}
