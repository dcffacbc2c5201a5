/** Serializable transactions over any store that has snapshots: each reads one, and is submitted as one batch with conditions. */
import type { ApplyOutcome, BatchCommand } from '@htkv/state';
import { changesState } from '@htkv/state/internal';
import type { DurabilityOption, KvEngine, KvTransaction, TransactionOptions } from '@htkv/store';
import {
  NO_OPTIONS,
  Reservations,
  runTransaction,
  type Clocked,
  type TransactionTarget,
} from '@htkv/store/internal';

import { attemptOn } from './transaction.ts';

/** When it has resolved, the batch is visible in new snapshots. */
export type SubmitBatch = (
  batch: BatchCommand,
  options: DurabilityOption,
  freesRoom: boolean | undefined,
) => Promise<readonly ApplyOutcome[]>;

export class SubmittedTransactions {
  readonly #store: Pick<KvEngine, 'snapshot'>;
  readonly #submit: SubmitBatch;
  readonly #clock: Clocked;
  readonly #reservations: Reservations;

  constructor(
    store: Pick<KvEngine, 'snapshot'>,
    submit: SubmitBatch,
    clock: Clocked,
    reservations: Reservations = new Reservations(),
  ) {
    this.#store = store;
    this.#submit = submit;
    this.#clock = clock;
    this.#reservations = reservations;
  }

  async run<Result>(
    body: (transaction: KvTransaction) => Result | Promise<Result>,
    options: TransactionOptions = NO_OPTIONS,
  ): Promise<Result> {
    const store = this.#store;
    const target: TransactionTarget<KvTransaction, BatchCommand> = {
      reservations: this.#reservations,
      attempt: (each, { number }) => attemptOn(store.snapshot(), each, number, store, this.#clock),
      submit: async (batch, { durability, freesRoom }) => {
        const outcomes = await this.#submit(batch, { durability }, freesRoom);
        return outcomes.every(changesState) ? { whenDone: Promise.resolve() } : undefined;
      },
    };
    return runTransaction(target, body, options);
  }
}
