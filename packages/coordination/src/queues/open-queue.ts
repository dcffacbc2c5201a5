/** A queue's public calls: they check their arguments, and turn the program's data into bytes and back. */
import { ArgumentRangeError, ArgumentTypeError, CodedError, withOwnBytes } from '@htkv/state';
import { checkKnownOptions, prefixed, valueBytes, type Encoding, type KvStore } from '@htkv/store';
import {
  checkFunction,
  checkInteger,
  checkNumber,
  checkStore,
  encodingOf,
  joinTransaction,
  TIMER_MS_MAX,
  unsupported,
  warnOnce,
  type AnyTransaction,
  type PrefixedTransaction,
} from '@htkv/store/internal';

import { TransactionAdds } from './add-in-transaction.ts';
import type { JobContext, Task } from './attempt.ts';
import { decodeLetter, messageOf } from './dead-letter.ts';
import { Dispatcher } from './dispatcher.ts';
import { DATA, DEAD, textOf } from './job-key.ts';
import { PLAIN_JSON } from './plain-json.ts';
import type {
  AddedJob,
  AddOptions,
  DeadJob,
  DeadJobsOptions,
  Queue,
  QueueOptions,
  QueueWorker,
  WorkOptions,
} from './queue.ts';
import { newJob, StoredJobs, type NewJob } from './stored-jobs.ts';
import type { QueueCounts } from './tally.ts';

/** What the objects of one queue with the same rules share. */
interface QueueParts {
  readonly jobs: StoredJobs;
  readonly dispatcher: Dispatcher;
}

const NAME_LENGTH_MAX = 256;
const ID_LENGTH_MAX = 512;
/** Messages of handlers may all differ, and must not use up the warnings of the whole thread. */
const WARNINGS_MAX = 20;
const LEASE_MS_MIN = 100;
/** A hundred years. */
const DELAY_MS_MAX = 100 * 365 * 86_400_000;

/** Weak, because a program may open a queue for each of its ever new tenants. */
const opened = new WeakMap<KvStore, Map<string, WeakRef<QueueParts>>>();
const forgotten = new FinalizationRegistry<() => void>((forget) => forget());
const addsOfTransactions = new WeakMap<object, Map<KvStore, TransactionAdds>>();

/**
 * The queue of this name in `store`. It reads and writes nothing yet, and needs no closing. Throws a `TypeError` or `RangeError`, and
 * `ENGINE_UNSUPPORTED` for a store without ranges or watches.
 */
export function openQueue<Data = unknown>(
  store: KvStore,
  name: string,
  options: QueueOptions<Data> = {},
): Queue<Data> {
  checkStore(store);
  checkText(name, 'the name of a queue', NAME_LENGTH_MAX);
  checkKnownOptions(options, ['attempts', 'backoffMs', 'leaseMs', 'encoding'], 'options');
  const { attempts = 3, backoffMs = 1_000, leaseMs = 30_000, encoding = PLAIN_JSON } = options;
  checkInteger('attempts', attempts, 1, TIMER_MS_MAX);
  checkInteger('backoffMs', backoffMs, 0, TIMER_MS_MAX);
  checkInteger('leaseMs', leaseMs, LEASE_MS_MIN, TIMER_MS_MAX);
  if (!store.supports.ranges || !store.supports.watch)
    throw unsupported('queues, which need ranges and watches');
  const ofStore = opened.get(store) ?? new Map<string, WeakRef<QueueParts>>();
  const key = `${attempts} ${backoffMs} ${leaseMs} ${name}`;
  let parts = ofStore.get(key)?.deref();
  if (parts === undefined) {
    const jobs = new StoredJobs(prefixed(store, `queues/${encodeURIComponent(name)}/`), {
      attempts,
      backoffMs,
      leaseMs,
    });
    parts = { jobs, dispatcher: new Dispatcher(jobs) };
    opened.set(store, ofStore.set(key, new WeakRef(parts)));
    forgotten.register(parts, forgetter(ofStore, key));
  }
  return new StoredQueue(name, parts, encodingOf(encoding, 'encoding') as Encoding<Data>);
}

function forgetter(ofStore: Map<string, WeakRef<QueueParts>>, key: string): () => void {
  return () => void (ofStore.get(key)?.deref() ?? ofStore.delete(key));
}

class StoredQueue<Data> implements Queue<Data> {
  readonly #name: string;
  readonly #parts: QueueParts;
  readonly #encoding: Encoding<Data>;
  readonly #warnings = new Set<string>();

  constructor(name: string, parts: QueueParts, encoding: Encoding<Data>) {
    this.#name = name;
    this.#parts = parts;
    this.#encoding = encoding;
  }

  async add(data: Data, options: AddOptions = {}): Promise<AddedJob> {
    const job = this.#newJob(data, options);
    return { id: job.id, added: await this.#parts.jobs.add(job) };
  }

  in(transaction: AnyTransaction): Pick<Queue<Data>, 'add'> {
    const { store, tally } = this.#parts.jobs;
    const joined = joinTransaction(store, transaction) as PrefixedTransaction;
    const all = addsOfTransactions.get(joined.whole) ?? new Map<KvStore, TransactionAdds>();
    const adds = all.get(store) ?? new TransactionAdds(joined, joined.whole, tally);
    addsOfTransactions.set(joined.whole, all.set(store, adds));
    // Throws rather than rejects, so that a wrong job fails the transaction also if the call is not awaited.
    return { add: (data, options = {}) => adds.add(this.#newJob(data, options), options.id !== undefined) };
  }

  work(handler: (data: Data, job: JobContext) => unknown, options: WorkOptions = {}): QueueWorker {
    checkFunction(handler, 'the handler');
    checkKnownOptions(options, ['concurrency', 'timeoutMs', 'onError'], 'options');
    const { concurrency = 1, timeoutMs, onError = (error, job) => this.#warn(error, job) } = options;
    checkInteger('concurrency', concurrency, 1, TIMER_MS_MAX);
    if (timeoutMs !== undefined) checkInteger('timeoutMs', timeoutMs, 1, TIMER_MS_MAX);
    checkFunction(onError, 'onError');
    const report = async (error: unknown, job: JobContext | undefined): Promise<void> => {
      try {
        await (onError(error, job) as unknown);
      } catch (failure) {
        this.#warn(failure, undefined);
      }
    };
    const task: Task = {
      handle: (bytes, job) => handler(this.#encoding.decode(bytes), job),
      timeoutMs,
      onError: (error, job) => void report(error, job),
    };
    const remove = this.#parts.dispatcher.add(task, concurrency);
    let closing: Promise<void> | undefined;
    const close = (): Promise<void> => (closing ??= remove());
    return { close, [Symbol.asyncDispose]: close };
  }

  counts(): Promise<QueueCounts> {
    return this.#parts.jobs.tally.counts();
  }

  async deadJobs(options: DeadJobsOptions = {}): Promise<DeadJob<Data>[]> {
    checkKnownOptions(options, ['limit', 'after'], 'options');
    const { limit = 100, after } = options;
    checkInteger('limit', limit, 0, TIMER_MS_MAX);
    if (after !== undefined) checkId(after);
    const range = { prefix: DEAD, gt: DEAD + (after ?? ''), limit };
    const letters = await this.#parts.jobs.store.fullEntries(range).toArray();
    return Promise.all(
      letters.map(async ([key, { value, timestamp }]) => {
        const { attempts, error, code } = decodeLetter(value);
        return this.#withData({
          id: textOf(key).slice(DEAD.length),
          attempts,
          error,
          code,
          failedAt: timestamp,
        });
      }),
    );
  }

  async retry(id: string): Promise<boolean> {
    checkId(id);
    return this.#parts.jobs.revive(id);
  }

  async discard(id: string): Promise<boolean> {
    checkId(id);
    return this.#parts.jobs.discard(id);
  }

  #newJob(data: Data, options: AddOptions): NewJob {
    checkKnownOptions(options, ['delay', 'id'], 'options');
    const { delay = 0, id } = options;
    checkNumber('delay', delay, -DELAY_MS_MAX, DELAY_MS_MAX);
    if (id !== undefined) checkId(id);
    const encoded = this.#encoding.encode(data);
    const own = typeof encoded === 'string' ? encoded : withOwnBytes(valueBytes(encoded));
    // `runAt - Date.now()` may be negative.
    return newJob(own, id, Math.max(0, Math.ceil(delay)));
  }

  /** Data that cannot be read is a likely cause of death, and must not keep the job from being listed. */
  async #withData(job: Omit<DeadJob<Data>, 'data'>): Promise<DeadJob<Data>> {
    try {
      const bytes = await this.#parts.jobs.store.get(DATA + job.id);
      if (bytes === undefined) throw new CodedError('ENGINE_KEY_ABSENT', 'the data of the job was deleted');
      return { ...job, data: this.#encoding.decode(bytes) };
    } catch (error) {
      const get = (): never => {
        throw error;
      };
      return Object.defineProperty(job, 'data', { get }) as DeadJob<Data>;
    }
  }

  #warn(error: unknown, job: JobContext | undefined): void {
    if (job !== undefined && job.attempt < this.#parts.jobs.rules.attempts) return;
    const what = job === undefined ? 'a worker has met an error' : 'the last attempt of a job has failed';
    const message = `queue ${JSON.stringify(this.#name)}: ${what}: ${messageOf(error)}`;
    if (this.#warnings.size === WARNINGS_MAX) return;
    this.#warnings.add(message);
    warnOnce('COORDINATION_QUEUE_FAILURE', message);
  }
}

function checkId(id: unknown): void {
  checkText(id, 'the id of a job', ID_LENGTH_MAX);
}

function checkText(text: unknown, what: string, lengthMax: number): void {
  if (typeof text !== 'string' || text === '' || !text.isWellFormed())
    throw new ArgumentTypeError(`expected ${what} to be well-formed text that is not empty`);
  if (text.length > lengthMax)
    throw new ArgumentRangeError(
      `expected ${what} to have at most ${lengthMax} characters, got ${text.length}`,
    );
}
