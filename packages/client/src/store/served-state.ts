/** A snapshot that the server holds for this client. The first read opens it. */
import {
  errorCode,
  keyBytes,
  type BytesLike,
  type Entry,
  type RangeOptions,
  type StoreRange,
} from '@htkv/store';
import {
  allKeyBytes,
  BaseState,
  checkRange,
  GatheredReads,
  MappedRange,
  realTime,
  stateLost,
  whenGathered,
  withOwnBytes,
  type SkippedRange,
} from '@htkv/store/internal';

import { isMisdirected } from '../connection/client-failure.ts';
import type { AnswerCheck, Connection } from '../connection/connection.ts';
import { toBase64 } from '../wire/wire.ts';
import { servedEntries } from './served-keys.ts';
import {
  FULL_ENTRIES,
  KEYS,
  servedCount,
  servedPages,
  servedSkip,
  VERSIONS,
  type Listing,
  type Requests,
} from './served-range.ts';

/** A server may release a snapshot after a minute without a request. */
const KEEP_ALIVE_MS = 20_000;
/** How often a request is sent until a load balancer passes it to the server that has the snapshot. */
const ATTEMPTS_MAX = 32;

interface Snapshot {
  readonly id: string;
  readonly url: string;
}

/** The states of one client. */
export class ServedStates {
  readonly connection: Connection;
  /** Those that the server holds, or is asked for. */
  readonly open: Set<ServedState> = new Set();
  /** False once the server has said that its store has no snapshots. */
  areSupported = true;

  constructor(connection: Connection) {
    this.connection = connection;
  }

  hold(): ServedState | undefined {
    return this.areSupported ? new ServedState(this) : undefined;
  }

  releaseAll(): void {
    for (const state of this.open) state.release();
  }
}

export class ServedState extends BaseState implements Requests {
  readonly #states: ServedStates;
  readonly #connection: Connection;
  readonly #reads = new GatheredReads({
    one: async (key) => (await this.#entriesOf([key]))[0],
    many: (keys) => this.#entriesOf(keys),
    gather: (send) => whenGathered(this.#connection.isBusy, send),
  });
  #snapshot: Promise<Snapshot> | undefined;
  #stopTimer: (() => void) | undefined;
  /** Set once it is released or lost. */
  #end: { readonly cause?: unknown } | undefined;

  constructor(states: ServedStates) {
    super();
    this.#states = states;
    this.#connection = states.connection;
  }

  async getEntry(key: BytesLike): Promise<Entry | undefined> {
    return this.#reads.get(withOwnBytes(keyBytes(key)));
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    return (await this.#entriesOf(allKeyBytes(keys))).map((entry) => entry?.value);
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#range(range, FULL_ENTRIES);
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#range(range, KEYS);
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#range(range, VERSIONS);
  }

  override async count(range?: RangeOptions): Promise<number> {
    return servedCount(this, checkRange(range), () => this.keys(range));
  }

  async skip(range: RangeOptions): Promise<SkippedRange> {
    return servedSkip(this, withOwnBytes(range), (own) => this.count(own));
  }

  /** A request in the snapshot. */
  async ask(path: string, isAnswer: AnswerCheck, body?: unknown, signal?: AbortSignal): Promise<unknown> {
    const connection = this.#connection;
    this.#requireHeld();
    const { id, url } = await unlessAborted((this.#snapshot ??= this.#open()), signal);
    const inSnapshot = `${path}${path.includes('?') ? '&' : '?'}snapshot=${id}`;
    for (let attempt = 1; ; attempt += 1) {
      this.#requireHeld();
      try {
        return await connection.ask(inSnapshot, isAnswer, body, signal);
      } catch (error) {
        if (isMisdirected(error) && connection.url === url && attempt < ATTEMPTS_MAX) continue;
        if (!isMisdirected(error) && errorCode(error) !== 'ENGINE_SNAPSHOT_LOST') throw error;
        this.#end ??= { cause: error };
        this.#stopTimer?.();
      }
    }
  }

  release(): void {
    this.#end ??= {};
    this.#stopTimer?.();
    // If this fails, the server releases it a little later.
    if (this.#states.open.delete(this)) this.#delete().catch(() => undefined);
  }

  async #open(): Promise<Snapshot> {
    const connection = this.#connection;
    this.#states.open.add(this);
    const isAnswer: AnswerCheck = ({ id }) => typeof id === 'string' && /^[\w-]+$/.test(id);
    try {
      const { id } = (await connection.ask('snapshots', isAnswer, {})) as Pick<Snapshot, 'id'>;
      if (this.#end === undefined) this.#stopTimer = realTime.every(KEEP_ALIVE_MS, () => this.#keepAlive());
      return { id, url: connection.url };
    } catch (error) {
      if (errorCode(error) !== 'SERVER_NOT_SUPPORTED') throw error;
      // The read starts again without a state, so no caller takes the present data for one.
      this.#states.areSupported = false;
      throw stateLost(error);
    }
  }

  #keepAlive(): void {
    this.ask('read', ({ entries }) => Array.isArray(entries), { keys: [] }).catch(() => undefined);
  }

  async #delete(): Promise<void> {
    const { id, url } = await this.#snapshot!;
    if (isMisdirected(this.#end?.cause) && this.#connection.url === url) return;
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt += 1) {
      try {
        return await this.#connection.discard(url, `snapshots/${id}`);
      } catch (error) {
        if (!isMisdirected(error)) throw error;
      }
    }
  }

  #requireHeld(): void {
    this.#connection.closing.throwIfAborted();
    if (this.#end !== undefined) throw stateLost(this.#end.cause);
  }

  #entriesOf(keys: readonly Uint8Array[]): Promise<(Entry | undefined)[]> {
    return servedEntries(this, keys.map(toBase64));
  }

  #range<Item>(range: RangeOptions | undefined, { values, convert }: Listing<Item>): StoreRange<Item> {
    return new MappedRange(servedPages(this, checkRange(range), values), convert);
  }
}

/** The signal of one read must not end the request that all reads wait for. */
function unlessAborted<Result>(shared: Promise<Result>, signal: AbortSignal | undefined): Promise<Result> {
  if (signal === undefined) return shared;
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    signal.addEventListener('abort', abort);
    if (signal.aborted) abort();
    void shared.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}
