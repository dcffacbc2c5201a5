/**
 * The calls of an engine that are built from its other calls. Those that depend on what they change run under
 * the writer lock, with conditional commands.
 */
import type { ApplyOutcome, BatchCommand, DeleteCommand, Entry, SingleCommand } from '@htkv/state';

import { changeOf, expiryOf, type ExpiryOptions, type ValueChange } from '../input/atomic-options.ts';
import type { BatchInput, SingleInput } from '../input/command-input.ts';
import { keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { NO_OPTIONS } from '../input/write-commands.ts';
import { checkSubmitOptions, type BatchOptions, type DurabilityOption } from '../input/write-options.ts';
import { firstOf, type RangeOptions } from '../range/range.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import { checkFunction, readWith } from '../read/read-with.ts';
import { ReadingEngine } from '../read/reading-engine.ts';
import { consumeStep, incrementStep, updateStep, type AtomicStep } from '../transaction/atomic-step.ts';
import type { CallsUnderWay } from '../transaction/calls-under-way.ts';
import { clearAtOnce, clearSteps, countRemoved, requireTooLarge } from '../transaction/clear-steps.ts';
import { checkIncrement } from '../transaction/counter.ts';
import type { KvTransaction, TransactionOptions } from '../transaction/kv-transaction.ts';
import { runStep, runStepSync, type AtomicSurroundings } from '../transaction/run-step.ts';
import { runTransaction, type Applied } from '../transaction/run-transaction.ts';
import { attemptOn, runTransactionSync } from '../transaction/snapshot-attempt.ts';

export abstract class ConvenientEngine extends ReadingEngine implements AsyncDisposable {
  readonly #calls: CallsUnderWay;

  /** `reading` is passed on to {@link ReadingEngine}. */
  constructor(calls: CallsUnderWay, reading: object) {
    super(reading);
    this.#calls = calls;
  }

  abstract snapshot(): KvSnapshot;
  abstract delete(key: BytesLike, options?: DurabilityOption): Promise<ApplyOutcome>;
  abstract deleteSync(key: BytesLike, options?: DurabilityOption): ApplyOutcome;
  abstract submit(command: SingleInput, options?: DurabilityOption): Promise<ApplyOutcome>;
  abstract submit(command: BatchInput, options?: DurabilityOption): Promise<readonly ApplyOutcome[]>;
  abstract submitSync(command: SingleInput, options?: DurabilityOption): ApplyOutcome;
  abstract submitSync(command: BatchInput, options?: DurabilityOption): readonly ApplyOutcome[];
  abstract submitBatch(
    commands: readonly SingleInput[],
    options?: BatchOptions,
  ): Promise<readonly ApplyOutcome[]>;
  abstract submitBatchSync(commands: readonly SingleInput[], options?: BatchOptions): readonly ApplyOutcome[];

  abstract closeSync(): void;

  /** Applies a checked all-or-nothing batch; undefined if it has changed nothing. */
  protected abstract commitBatch(command: BatchCommand, options: DurabilityOption): Applied | undefined;
  /** As {@link submitSync}, for a checked batch. */
  protected abstract applySync(command: BatchCommand, options: DurabilityOption): readonly ApplyOutcome[];
  /** Whether `view` still shows the current state. Requires the writer lock. */
  protected abstract isLatest(view: KvSnapshot): boolean;
  /** Runs `step` while no other thread writes. Throws `ENGINE_CLOSED`. */
  protected abstract alone<Result>(step: () => Result): Result;
  /** Runs `step` under the writer lock. Throws `ENGINE_CLOSED`. */
  protected abstract withLock<Result>(step: () => Result): Result;
  /** As {@link snapshot}, for a caller that always disposes it. */
  protected abstract briefSnapshot(): KvSnapshot;
  protected abstract now(): number;

  readWith<Result>(read: (view: KvSnapshot) => Result): Result {
    checkFunction(read, 'read');
    return readWith(this.briefSnapshot(), read);
  }

  async transaction<Result>(
    body: (transaction: KvTransaction) => Result | Promise<Result>,
    options: TransactionOptions = NO_OPTIONS,
  ): Promise<Result> {
    const surroundings = {
      locks: this.#calls.locks,
      attempt: <Value>(run: (transaction: KvTransaction) => Value | Promise<Value>, attempt: number) =>
        attemptOn(this.briefSnapshot(), run, attempt),
      submit: (command: BatchCommand) => this.commitBatch(command, options),
    };
    return this.#calls.add(runTransaction(surroundings, body, options));
  }

  transactionSync<Result>(
    body: (transaction: KvTransaction) => Result,
    options: TransactionOptions = NO_OPTIONS,
  ): Result {
    const submit = (command: BatchCommand): readonly ApplyOutcome[] => this.applySync(command, options);
    const surroundings = {
      snapshot: () => this.briefSnapshot(),
      isLatest: (view: KvSnapshot) => this.isLatest(view),
      submit,
      alone: <Value>(step: () => Value) => this.alone(step),
      withLock: <Value>(step: () => Value) => this.withLock(step),
    };
    return runTransactionSync(surroundings, body, options);
  }

  async increment(key: BytesLike, by = 1, options: DurabilityOption = NO_OPTIONS): Promise<number> {
    checkIncrement(by);
    return this.#run(key, incrementStep(by), options);
  }

  incrementSync(key: BytesLike, by = 1, options: DurabilityOption = NO_OPTIONS): number {
    checkIncrement(by);
    return this.#runSync(key, incrementStep(by), options);
  }

  async update(
    key: BytesLike,
    change: ValueChange,
    options: ExpiryOptions = NO_OPTIONS,
  ): Promise<Uint8Array> {
    const expiresAt = expiryOf(options, () => this.now());
    return this.#run(key, updateStep(changeOf(change), expiresAt), durabilityOf(options));
  }

  updateSync(key: BytesLike, change: ValueChange, options: ExpiryOptions = NO_OPTIONS): Uint8Array {
    const expiresAt = expiryOf(options, () => this.now());
    return this.#runSync(key, updateStep(changeOf(change), expiresAt), durabilityOf(options));
  }

  async consume(key: BytesLike, options: DurabilityOption = NO_OPTIONS): Promise<Entry | undefined> {
    return this.#run(key, consumeStep, options);
  }

  consumeSync(key: BytesLike, options: DurabilityOption = NO_OPTIONS): Entry | undefined {
    return this.#runSync(key, consumeStep, options);
  }

  /**
   * Deletes the first entry of a range, or with `reverse` the last, and returns it; undefined if the range is empty. It is atomic:
   * of the callers in all threads, one gets each entry.
   */
  async consumeFirst(
    range?: RangeOptions,
    options: DurabilityOption = NO_OPTIONS,
  ): Promise<[key: Uint8Array, entry: Entry] | undefined> {
    const taken = this.#takeFirst(range, options, (key) => this.delete(key, options));
    await taken?.outcome;
    return taken?.first;
  }

  /** As {@link consumeFirst}, but returns when the delete is visible. */
  consumeFirstSync(
    range?: RangeOptions,
    options: DurabilityOption = NO_OPTIONS,
  ): [key: Uint8Array, entry: Entry] | undefined {
    return this.#takeFirst(range, options, (key) => this.deleteSync(key, options))?.first;
  }

  async clear(range?: RangeOptions, options: DurabilityOption = NO_OPTIONS): Promise<number> {
    checkSubmitOptions(options);
    return this.#calls.add(this.#clear(range, options));
  }

  clearSync(range?: RangeOptions, options: DurabilityOption = NO_OPTIONS): number {
    checkSubmitOptions(options);
    try {
      const outcomes = this.#clearAtOnce(range, (deletes) => this.submitBatchSync(deletes, options));
      if (outcomes !== undefined) return countRemoved(outcomes);
    } catch (error) {
      requireTooLarge(error);
    }
    let count = 0;
    for (const step of clearSteps(this.keys(range)))
      count += countRemoved(this.submitBatchSync(step, options));
    return count;
  }

  /**
   * Waits up to five seconds for transactions and other calls of several steps that have already begun, then
   * closes as {@link closeSync} does, and rejects if that throws. Until then all calls work as before.
   */
  async close(): Promise<void> {
    if (this.#calls.count > 0) await this.#calls.settled();
    this.closeSync();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Reads the first entry of a range and deletes it under one hold of the writer lock. */
  #takeFirst<Outcome>(
    range: RangeOptions | undefined,
    options: DurabilityOption,
    remove: (key: Uint8Array) => Outcome,
  ): { readonly first: [key: Uint8Array, entry: Entry]; readonly outcome: Outcome } | undefined {
    if (options !== NO_OPTIONS) checkSubmitOptions(options);
    const entries = this.fullEntries(firstOf(range));
    return this.withLock(() => {
      const first = entries.toArray()[0];
      return first && { first, outcome: remove(first[0]) };
    });
  }

  async #clear(range: RangeOptions | undefined, options: DurabilityOption): Promise<number> {
    try {
      const outcomes = await this.#clearAtOnce(range, (deletes) => this.submitBatch(deletes, options));
      if (outcomes !== undefined) return countRemoved(outcomes);
    } catch (error) {
      requireTooLarge(error);
    }
    let count = 0;
    for (const step of clearSteps(this.keys(range)))
      count += countRemoved(await this.submitBatch(step, options));
    return count;
  }

  /**
   * Reads the keys of a range and deletes them under one hold of the writer lock; undefined, with nothing done,
   * if there are too many.
   */
  #clearAtOnce<Outcomes>(
    range: RangeOptions | undefined,
    submit: (deletes: readonly DeleteCommand[]) => Outcomes,
  ): Outcomes | readonly ApplyOutcome[] | undefined {
    return this.withLock(() => {
      const deletes = clearAtOnce(this.keys(range));
      if (deletes === undefined) return undefined;
      return deletes.length === 0 ? [] : submit(deletes);
    });
  }

  #run<Result>(key: BytesLike, step: AtomicStep<Result>, options: DurabilityOption): Promise<Result> {
    checkSubmitOptions(options);
    const surroundings = this.#surroundings((command) => this.submit(command, options));
    return this.#calls.add(runStep(surroundings, keyBytes(key), step));
  }

  #runSync<Result>(key: BytesLike, step: AtomicStep<Result>, options: DurabilityOption): Result {
    checkSubmitOptions(options);
    return runStepSync(
      this.#surroundings((command) => this.submitSync(command, options)),
      keyBytes(key),
      step,
    );
  }

  #surroundings<Outcome>(submit: (command: SingleCommand) => Outcome): AtomicSurroundings<Outcome> {
    return {
      getEntry: (key) => this.getEntry(key),
      submit,
      withLock: (step) => this.withLock(step),
    };
  }
}

function durabilityOf({ durability }: DurabilityOption): DurabilityOption {
  return durability === undefined ? NO_OPTIONS : { durability };
}
