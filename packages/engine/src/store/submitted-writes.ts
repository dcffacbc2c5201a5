/**
 * Read-modify-write operations over a submitter of commands, such as a replicated log, and the reads of the
 * store that its commands reach. Each operation is a command with a condition, so it takes effect as decided or
 * not at all, in every replica alike. One that lost against another command is decided again.
 */
import type { CommandSubmitter } from '@htkv/replication';
import { changesState, type BatchCommand, type Entry } from '@htkv/state';

import { changeOf, expiryOf, type ExpiryOptions, type ValueChange } from '../input/atomic-options.ts';
import { keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { checkSubmitOptions, type DurabilityOption } from '../input/write-options.ts';
import type { RangeOptions } from '../range/range.ts';
import type { KvReader } from '../read/kv-reader.ts';
import { consumeStep, incrementStep, updateStep, type AtomicStep } from '../transaction/atomic-step.ts';
import { clearSteps, countRemoved } from '../transaction/clear-steps.ts';
import { checkIncrement } from '../transaction/counter.ts';
import { KeyLocks } from '../transaction/key-locks.ts';
import type { KvTransaction, TransactionOptions } from '../transaction/kv-transaction.ts';
import { runStep } from '../transaction/run-step.ts';
import { runTransaction, type Applied } from '../transaction/run-transaction.ts';
import { attemptOn } from '../transaction/snapshot-attempt.ts';
import type { KvEngine } from './kv-engine.ts';

const NO_OPTIONS: DurabilityOption = Object.freeze({});

export class SubmittedWrites {
  readonly #reader: KvReader & Pick<KvEngine, 'snapshot'>;
  readonly #submitter: CommandSubmitter;
  readonly #now: () => number;
  readonly #locks = new KeyLocks();

  /** When a call of `submitter` has resolved, its write is visible in `reader`. A `ttl` counts from `now`. */
  constructor(
    reader: KvReader & Pick<KvEngine, 'snapshot'>,
    submitter: CommandSubmitter,
    now: () => number = Date.now,
  ) {
    this.#reader = reader;
    this.#submitter = submitter;
    this.#now = now;
  }

  /** As `KvEngine.transaction`: a transaction is one batch with conditions. */
  async transaction<Result>(
    body: (transaction: KvTransaction) => Result | Promise<Result>,
    options: TransactionOptions = NO_OPTIONS,
  ): Promise<Result> {
    const submit = async (command: BatchCommand): Promise<Applied | undefined> => {
      const outcomes = await this.#submitter.submit(command, { durability: options.durability });
      return outcomes.every(changesState) ? { whenDone: Promise.resolve() } : undefined;
    };
    const attempt = <Value>(
      run: (transaction: KvTransaction) => Value | Promise<Value>,
      count: number,
    ): ReturnType<typeof attemptOn<Value>> => attemptOn(this.#reader.snapshot(), run, count);
    return runTransaction({ locks: this.#locks, attempt, submit }, body, options);
  }

  /** As `KvEngine.increment`. */
  async increment(key: BytesLike, by = 1, options: DurabilityOption = NO_OPTIONS): Promise<number> {
    checkIncrement(by);
    return this.#run(key, incrementStep(by), options);
  }

  /** As `KvEngine.update`. */
  async update(
    key: BytesLike,
    change: ValueChange,
    options: ExpiryOptions = NO_OPTIONS,
  ): Promise<Uint8Array> {
    const expiresAt = expiryOf(options, this.#now);
    const { durability } = options;
    return this.#run(key, updateStep(changeOf(change), expiresAt), { durability });
  }

  /** As `KvEngine.consume`. */
  async consume(key: BytesLike, options: DurabilityOption = NO_OPTIONS): Promise<Entry | undefined> {
    return this.#run(key, consumeStep, options);
  }

  /**
   * As `KvEngine.clear`, always in batches of up to 1,024: the maximum size of a batch depends on each store's
   * memory, and a batch that only one replica refuses would make that replica differ.
   */
  async clear(range?: RangeOptions, options: DurabilityOption = NO_OPTIONS): Promise<number> {
    checkSubmitOptions(options);
    let count = 0;
    for (const step of clearSteps(this.#reader.keys(range))) {
      count += countRemoved(await this.#submitter.submitBatch(step, options));
    }
    return count;
  }

  #run<Result>(key: BytesLike, step: AtomicStep<Result>, options: DurabilityOption): Promise<Result> {
    checkSubmitOptions(options);
    const surroundings = {
      getEntry: (bytes: Uint8Array) => this.#reader.getEntry(bytes),
      submit: (command: Parameters<CommandSubmitter['submitBatch']>[0][number]) =>
        this.#locks.behind(command.key, this.#submitter.submit(command, options)),
      withLock: <Value>(attempt: () => Value): Value => attempt(),
    };
    return runStep(surroundings, keyBytes(key), step);
  }
}
