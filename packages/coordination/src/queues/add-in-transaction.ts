/** Adds a job as part of a transaction. Without an id it reads nothing, so it never makes the transaction run again. */
import type { StoreTransaction } from '@htkv/store';
import { isPromise, partOf } from '@htkv/store/internal';

import { DATA } from './job-key.ts';
import type { AddedJob } from './queue.ts';
import type { NewJob } from './stored-jobs.ts';
import { countCommand, type Difference, type Tally } from './tally.ts';

/** What one transaction has added to one queue. */
export class TransactionAdds {
  readonly #transaction: StoreTransaction;
  readonly #whole: object;
  readonly #tally: Tally;
  /** Two reads of an id that are under way together both find it absent. */
  readonly #ids = new Set<string>();
  /** One difference for all jobs that are due in the same second. */
  readonly #counts = new Map<number | undefined, { readonly key: string; readonly sum: Difference }>();

  /** `transaction` has the keys of the queue, and is a view of `whole`. */
  constructor(transaction: StoreTransaction, whole: object, tally: Tally) {
    this.#transaction = transaction;
    this.#whole = whole;
    this.#tally = tally;
  }

  add(job: NewJob, hasOwnId: boolean): Promise<AddedJob> {
    const isTaken = hasOwnId && this.#transaction.has(DATA + job.id);
    if (!isPromise(isTaken)) return Promise.resolve(this.#write(job, isTaken));
    return partOf(
      this.#whole,
      isTaken.then((has) => this.#write(job, has)),
    );
  }

  #write({ id, data, key, difference }: NewJob, isTaken: boolean): AddedJob {
    if (isTaken || this.#ids.has(id)) return { id, added: false };
    this.#transaction.put(DATA + id, data);
    this.#transaction.put(key, '');
    this.#ids.add(id);
    const before = this.#counts.get(difference.due);
    const { total = 0, timed = 0 } = before?.sum ?? {};
    const sum = { ...difference, total: total + difference.total, timed: timed + difference.timed };
    const count = countCommand(sum, before?.key);
    this.#transaction.put(count.key, count.value);
    this.#counts.set(difference.due, { key: count.key, sum });
    if (before === undefined) void this.#tally.foldSometimes();
    return { id, added: true };
  }
}
