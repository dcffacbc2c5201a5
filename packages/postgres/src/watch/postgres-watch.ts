/** A watch: a position in the history, for which the feed reads while the watch waits. A lost connection costs it only time. */
import { ArgumentTypeError } from '@htkv/state/internal';
import type { Change, ExpireChange, ExpiryWatchOptions, Position } from '@htkv/store';
import {
  BufferedStream,
  Expiries,
  expiryStartOf,
  foreignPosition,
  isShardPosition,
  realTime,
  sequenceOf,
  shown,
  TIMER_MS_MAX,
  withExpiry,
  withExpiryOf,
  type EmptyPosition,
  type KeyHead,
  type RemoteClock,
} from '@htkv/store/internal';

import { entryOf, keyOf, type Row, type Span } from '../base/wire.ts';
import type { Routines } from '../connection/routines.ts';
import { expiredEntries } from './expired-entries.ts';
import type { Feed, Reader } from './feed.ts';

type AnyChange = Change<Position> | ExpireChange<Position>;

/** Every write up to `time` is at or before `sequence`. */
export interface Settled {
  readonly time: number;
  readonly sequence: number;
}

/** What the watches of all handles of a store share. */
export interface WatchedStore {
  readonly routines: Routines;
  readonly clock: RemoteClock;
  readonly feed: Feed;
  readonly emptyPosition: EmptyPosition;
  now(): number;
  /** Resolves with the last durable position. Later reads and writes wait for that. */
  startWatch(): Promise<number>;
  settle(): Promise<Settled>;
}

export interface WatchSource {
  readonly store: WatchedStore;
  readonly span: Span;
  /** The entries of the span, for a watch that reports expiry. */
  readonly existing: () => AsyncIterable<KeyHead>;
  /** The open watches of its handle. */
  readonly siblings: Set<PostgresWatch>;
}

export class PostgresWatch extends BufferedStream<AnyChange, Position> {
  readonly #source: WatchSource;
  readonly #options: Partial<ExpiryWatchOptions<Position>>;
  /** Resolves with the position at which it begins. */
  readonly #start: Promise<Position>;
  /** Resolves once it can follow changes. The scan does not wait for a reader, because expired entries are kept only briefly. */
  readonly #ready: Promise<void>;
  readonly #noteEmpty: () => void;
  readonly #reader: { -readonly [Name in keyof Reader]: Reader[Name] };
  #hasStarted = false;
  #hasEnded = false;
  #closeFeed: (() => void) | undefined;
  #expiries: Expiries | undefined;
  #settled: Settled | undefined;
  /** The wait of `fill`. */
  #wait: PromiseWithResolvers<void> | undefined;

  constructor(source: WatchSource, options: Partial<ExpiryWatchOptions<Position>>) {
    const { signal } = options;
    const since = sequenceOf(options.since);
    const isSequence = Number.isSafeInteger(since) && (since as number) >= 0;
    if (since !== undefined && since !== '' && !isSequence && !isShardPosition(since))
      throw new ArgumentTypeError(`since must be a non-negative integer, received ${shown(since)}`);
    const given = withExpiryOf(since ?? '', options.expiry === true ? options.since : undefined);
    super(given);
    this.#source = source;
    this.#options = options;
    const { store, span, siblings } = source;
    if (since === undefined) this.#start = this.#startNow();
    else if (since === '') this.#start = store.emptyPosition.resolve();
    else
      this.#start =
        typeof since === 'number' ? Promise.resolve(given) : Promise.reject(foreignPosition(since));
    const start = this.#start.then(
      (position) => {
        this.#reader.since = sequenceOf(position) as number;
        this.buffer([], options.expiry === true ? position : this.#reader.since);
        return position;
      },
      () => undefined,
    );
    this.#noteEmpty = store.emptyPosition.register(start);
    this.#reader = {
      span,
      since: 0,
      isConfirmed: false,
      advance: (rows, reached) => this.#advance(rows, reached),
      fail: (error) => this.#wait?.reject(error),
    };
    this.#ready = this.#begin();
    // The first reader of a change gets the error.
    this.#ready.catch(() => undefined);
    if (signal?.aborted === true) return;
    this.#closeFeed = store.feed.open();
    siblings.add(this);
    signal?.addEventListener('abort', this.#leave);
  }

  override get position(): Position {
    if (super.position === '') this.#noteEmpty();
    return super.position;
  }

  protected get isLive(): boolean {
    return !this.#hasEnded && this.#options.signal?.aborted !== true;
  }

  protected async fill(): Promise<boolean> {
    try {
      while (this.isLive && !this.hasBuffered) {
        if (!this.#hasStarted) await this.#whileLive(this.#ready);
        else if (this.#untilExpiryMs() <= 0) await this.#whileLive(this.#settle());
        else await this.#waitForChanges();
      }
      if (!this.#hasEnded) this.#options.signal?.throwIfAborted();
      return !this.#hasEnded;
    } catch (error) {
      if (this.#hasEnded) return false;
      this.end();
      throw error;
    }
  }

  protected end(): void {
    this.#hasEnded = true;
    this.#leave();
  }

  readonly #leave = (): void => {
    this.#options.signal?.removeEventListener('abort', this.#leave);
    this.#source.siblings.delete(this);
    this.#closeFeed?.();
    this.#closeFeed = undefined;
    this.#wait?.resolve();
  };

  #whileLive(work: Promise<void>): Promise<void> {
    const { promise, resolve, reject } = (this.#wait = Promise.withResolvers<void>());
    work.then(resolve, reject);
    return promise;
  }

  async #startNow(): Promise<Position> {
    const { store } = this.#source;
    const sequence = await store.startWatch();
    return this.#options.expiry === true ? withExpiry(sequence, store.clock.earliest() + 1) : sequence;
  }

  async #begin(): Promise<void> {
    const position = await this.#start;
    if (this.#options.expiry === true && this.isLive) await this.#scan(position);
    this.#hasStarted = true;
  }

  async #scan(position: Position): Promise<void> {
    const start = expiryStartOf(position) as number | 'kept';
    const { store, span, existing } = this.#source;
    const expiries = (this.#expiries = new Expiries(position, store.now()));
    // An entry that expires during the first scan is in the second.
    for (const scan of [existing(), expiredEntries(store.routines, span, start, this.#reader.since)]) {
      for await (const entry of scan) {
        if (!this.isLive) return;
        expiries.add(entry);
      }
    }
    expiries.endScan();
  }

  /** Infinite while an expiry waits for the changes before it. */
  #untilExpiryMs(): number {
    if (this.#expiries === undefined || this.#settled !== undefined) return Infinity;
    return this.#expiries.next - this.#source.store.now();
  }

  async #settle(): Promise<void> {
    this.#settled = await this.#source.store.settle();
    if (this.isLive && this.#reader.since >= this.#settled.sequence) this.#advance([], this.#reader.since);
    else this.#source.store.feed.pollNow();
  }

  async #waitForChanges(): Promise<void> {
    const { feed } = this.#source.store;
    const { promise, resolve } = (this.#wait = Promise.withResolvers<void>());
    const startTimer = this.#options.persistent === false ? realTime.whenever : realTime.later;
    const cancelTimer = startTimer(Math.min(Math.max(1, this.#untilExpiryMs()), TIMER_MS_MAX), resolve);
    feed.add(this.#reader);
    try {
      await promise;
    } finally {
      feed.remove(this.#reader);
      cancelTimer();
    }
  }

  #advance(rows: readonly Row[], reached: number): boolean {
    const [reader, expiries, settled] = [this.#reader, this.#expiries, this.#settled];
    const changes = rows.map(changeOf);
    let items: AnyChange[] = expiries?.follow(changes, reader.since, this.#source.store.now()) ?? changes;
    const isSettled = settled !== undefined && reached >= settled.sequence;
    if (isSettled) {
      items = items.concat(expiries!.takeExpired(settled.time, reached));
      this.#settled = undefined;
    }
    reader.since = reached;
    reader.isConfirmed = true;
    this.buffer(items, expiries?.positionAt(reached) ?? reached);
    if (items.length === 0 && !isSettled) return true;
    this.#wait?.resolve();
    return false;
  }
}

function changeOf(row: Row): Change<Position> {
  const place = { sequence: Number(row[0]), key: keyOf(row[1]!) };
  const entry = entryOf(row, 2);
  if (row[2] !== null) return { type: 'set', ...place, ...entry } as Change<Position>;
  return { type: 'delete', ...place, version: entry.version, timestamp: entry.timestamp };
}
