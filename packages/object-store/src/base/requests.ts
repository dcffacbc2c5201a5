/**
 * The requests to an object store. Concurrent reads are limited, and a deadline measures the time without
 * progress. So a healthy bucket serves any amount of reads, and one that hangs fails every caller in time.
 */
import { errorCode } from '@htkv/state';
import { TIMER_MS_MAX } from '@htkv/store/internal';

import { tierClosed } from './failure.ts';
import { LIST_PAGE, listAll, type ListedObject, type PagedObjectStore } from './listing.ts';
import type { ObjectStore } from './object-store.ts';

const READS_MAX = 24;
/** A request that reports no progress has one time-out per this many bytes. */
const BYTES_PER_TIMEOUT = 4 * 1024 * 1024;

export interface Timeouts {
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
}

export class Requests {
  /** The provider's clock at the last listing, if it reports one. */
  providerTime: number | undefined;
  readonly #objects: PagedObjectStore;
  readonly #timeouts: Timeouts;
  readonly #underWay = new Set<AbortController>();
  #isClosed = false;
  #reads = 0;
  /** Reads that wait for others to end. */
  readonly #waiting = new Set<PromiseWithResolvers<void>>();
  /** Grows whenever a read makes progress. */
  #progress = 0;

  constructor(objects: ObjectStore, timeouts: Timeouts) {
    this.#objects = objects;
    this.#timeouts = timeouts;
  }

  /** Identifies the request that has been pending for the longest time. */
  get oldestPending(): object | undefined {
    return this.#underWay.values().next().value;
  }

  get location(): string | undefined {
    return this.#objects.location;
  }

  /**
   * Reads a part of an object, possibly into `into`; the result is shorter if the object ends before. Waits
   * for a free slot first.
   */
  async read(name: string, offset: number, length: number, into?: Uint8Array): Promise<Uint8Array> {
    if (this.#reads < READS_MAX) this.#reads += 1;
    else await this.#waitForRead();
    let progressSeen = this.#progress;
    try {
      const bytes = await this.#run(this.#timeouts.readTimeoutMs, length, (signal, restart) =>
        this.#objects.read(name, offset, length, signal, into, (received) => {
          restart();
          if (received > 0) progressSeen = this.#progress += 1;
        }),
      );
      this.#progress += 1;
      return bytes;
    } catch (error) {
      // No read has made progress meanwhile, so the waiting reads would fail too, one time-out after the
      // other.
      if (errorCode(error) === 'TIERING_UNAVAILABLE' && this.#progress === progressSeen)
        this.#failWaiting(error as Error);
      throw error;
    } finally {
      this.#endRead();
    }
  }

  put(name: string, bytes: Uint8Array): Promise<void> {
    return this.#write(bytes.length, (signal) => this.#objects.put(name, bytes, signal));
  }

  /** Without {@link ObjectStore.replace}, the object is absent for a moment. */
  replace(name: string, bytes: Uint8Array): Promise<void> {
    const objects = this.#objects;
    return this.#write(bytes.length, async (signal) => {
      if (objects.replace !== undefined) return objects.replace(name, bytes, signal);
      await objects.remove(name, signal);
      return objects.put(name, bytes, signal);
    });
  }

  remove(name: string): Promise<void> {
    return this.#write(0, (signal) => this.#objects.remove(name, signal));
  }

  /** Names and lengths of all objects, in any order; none if the object store cannot list them. */
  list(): AsyncGenerator<ListedObject, void, undefined> {
    const store = this.#objects;
    return listAll((cursor) =>
      this.#run(this.#timeouts.readTimeoutMs, 0, async (signal) => {
        if (store[LIST_PAGE] === undefined)
          return { objects: store.list === undefined ? [] : await store.list(cursor.after, signal) };
        const page = await store[LIST_PAGE](cursor, signal);
        this.providerTime = page.time;
        return page;
      }),
    );
  }

  /** Ends all requests, and refuses new ones. */
  abort(): void {
    this.#isClosed = true;
    this.#failWaiting(tierClosed());
    for (const request of this.#underWay) request.abort();
  }

  close(): void {
    this.#objects.close();
  }

  #write(bytes: number, call: (signal: AbortSignal) => Promise<void>): Promise<void> {
    return this.#run(this.#timeouts.writeTimeoutMs, bytes, call);
  }

  /** Once `call` has restarted its deadline, it has `timeoutMs` until it does so again. */
  async #run<Result>(
    timeoutMs: number,
    bytes: number,
    call: (signal: AbortSignal, restart: () => void) => Promise<Result>,
  ): Promise<Result> {
    if (this.#isClosed) throw tierClosed();
    const request = new AbortController();
    const abort = (): void =>
      request.abort(
        new DOMException(
          'the request to the object store timed out; check the network and the service',
          'TimeoutError',
        ),
      );
    let timer = timerFor(timeoutMs * Math.max(1, bytes / BYTES_PER_TIMEOUT), abort);
    const restart = (): void => {
      clearTimeout(timer);
      if (this.#underWay.has(request)) timer = timerFor(timeoutMs, abort);
    };
    this.#underWay.add(request);
    try {
      return await call(request.signal, restart);
    } finally {
      clearTimeout(timer);
      this.#underWay.delete(request);
    }
  }

  #waitForRead(): Promise<void> {
    const turn = Promise.withResolvers<void>();
    this.#waiting.add(turn);
    return turn.promise;
  }

  /** Hands this read's slot to the read that has waited longest. */
  #endRead(): void {
    const [next] = this.#waiting;
    if (next === undefined) {
      this.#reads -= 1;
      return;
    }
    this.#waiting.delete(next);
    next.resolve();
  }

  #failWaiting(error: Error): void {
    for (const { reject } of this.#waiting) reject(error);
    this.#waiting.clear();
  }
}

function timerFor(milliseconds: number, task: () => void): NodeJS.Timeout {
  return setTimeout(task, Math.min(TIMER_MS_MAX, milliseconds)).unref();
}
