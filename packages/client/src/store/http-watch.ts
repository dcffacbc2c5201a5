/**
 * Changes of a store on a server, each once and in order. A group of changes is returned when all of it has come; if the
 * connection breaks before, the watch asks again for what follows the last group.
 */
import { CodedError, type Change, type ExpireChange, type Position } from '@htkv/store';
import {
  BufferedStream,
  LinkedAbort,
  positionOf,
  sequenceOf,
  untilAborted,
  type EmptyPosition,
  type WatchStart,
} from '@htkv/store/internal';

import { foreign, isForeign, unreachable } from '../connection/client-failure.ts';
import { canRetry, pause, type Connection } from '../connection/connection.ts';
import { readEvents, type EventBlock } from '../wire/event-reader.ts';
import { fromBase64, isEntry, membersOf, parsed } from '../wire/wire.ts';

type Item = Change<Position> | ExpireChange<Position>;

/** Changes that the store has made visible together, and the position after them. */
interface Group {
  readonly items: readonly Item[];
  readonly position: Position;
}

export interface WatchQuery {
  /** Bounds of the keys, as the server takes them. */
  readonly bounds: Readonly<Record<string, string>>;
  readonly since: Position | undefined;
  readonly signal: AbortSignal | undefined;
  readonly expiry: boolean;
}

const PAUSE_MS = 500;
/** A node ends a watch with these if it cannot continue, and another node may. */
const CODES_OF_ONE_NODE = new Set(['CLUSTER_CLOSED', 'CLUSTER_UNAVAILABLE', 'CLUSTER_VALUE_UNAVAILABLE']);

export class HttpWatch extends BufferedStream<Item, Position> {
  readonly #connection: Connection;
  readonly #emptyPosition: EmptyPosition;
  readonly #query: WatchQuery;
  readonly #ending = new AbortController();
  readonly #failing = new AbortController();
  readonly #start: WatchStart;
  readonly #onEmptyPosition: () => void;
  readonly #groups: AsyncGenerator<Group, void, undefined>;
  /** The group that is being read. The first one is asked for at once, so that the watch begins where it was made. */
  #coming: Promise<IteratorResult<Group, void>> | undefined;
  #begin: (position: Position | undefined) => void = () => undefined;

  constructor(connection: Connection, emptyPosition: EmptyPosition, query: WatchQuery) {
    super(query.since ?? '');
    this.#connection = connection;
    this.#emptyPosition = emptyPosition;
    this.#query = query;
    this.#start = new Promise((resolve) => {
      this.#begin = resolve;
    });
    this.#onEmptyPosition = emptyPosition.register(this.#start);
    connection.holdCallsFor({
      start: this.#start,
      isResumed: query.since !== undefined,
      fail: (error) => {
        this.#begin(undefined);
        this.#failing.abort(error);
      },
    });
    this.#groups = this.#read();
    this.#coming = this.#groups.next();
    // The next reader of a change gets the error.
    this.#coming.catch(() => this.#begin(undefined));
  }

  override get position(): Position {
    if (super.position === '') this.#onEmptyPosition();
    return super.position;
  }

  protected override get isLive(): boolean {
    return !this.#isOver && this.#query.signal?.aborted !== true;
  }

  protected override end(): void {
    this.#ending.abort();
  }

  protected override async fill(): Promise<boolean> {
    this.#query.signal?.throwIfAborted();
    if (this.#isOver) return false;
    if (this.hasBuffered) return true;
    const coming = this.#coming ?? this.#groups.next();
    this.#coming = undefined;
    const { done, value } = await coming;
    this.#query.signal?.throwIfAborted();
    if (done === true || this.#isOver) return false;
    this.buffer(value.items, value.position);
    return true;
  }

  get #isOver(): boolean {
    return this.#ending.signal.aborted || this.#connection.isClosed;
  }

  async *#read(): AsyncGenerator<Group, void, undefined> {
    const { closing } = this.#connection;
    const over = new LinkedAbort(this.#ending.signal, this.#failing.signal, closing, this.#query.signal);
    try {
      yield* this.#readUntil(over.signal);
    } finally {
      over.release();
    }
  }

  async *#readUntil(over: AbortSignal): AsyncGenerator<Group, void, undefined> {
    let { since } = this.#query;
    if (since === '') {
      since = await untilAborted(this.#emptyPosition.resolve(), over).catch((error: unknown) => {
        if (!over.aborted) throw error;
        return undefined;
      });
    }
    let hasBegun = false;
    const failed = new Set<string>();
    while (!over.aborted) {
      const { url, moved } = this.#connection;
      let isUnreachable = false;
      try {
        let items: Item[] = [];
        for await (const block of readEvents((alive) => this.#connect(since, alive, over, moved))) {
          if (block.id === undefined || block.event !== undefined || block.data !== '') {
            items.push(changeOf(block));
            continue;
          }
          since = positionOf(block.id);
          const sequence = sequenceOf(since);
          if (typeof sequence === 'number') this.#connection.notePosition(sequence);
          hasBegun = true;
          this.#begin(since);
          if (items.length > 0) yield { items, position: since };
          else this.buffer([], since);
          items = [];
        }
      } catch (error) {
        // To a running watch, a proxy's page is an outage like any other.
        const isOutage =
          canRetry(error) || (hasBegun && isForeign(error) && Number(error.details['status']) < 300);
        if (!over.aborted && !isOutage) throw error;
        if (!over.aborted && !hasBegun && this.#connection.isHopeless(failed, url, error))
          throw unreachable(url, error);
        isUnreachable = !(error instanceof CodedError) || isForeign(error);
      }
      if (moved.aborted) continue;
      // A node that refuses one watch, as at its limit of watches, still serves the others.
      if (!over.aborted) this.#connection.leave(url, isUnreachable);
      await pause(PAUSE_MS, over);
    }
    this.#failing.signal.throwIfAborted();
    if (since !== undefined || !this.#emptyPosition.standsFor(this.#start)) this.#begin(since);
    else void this.#askForStart().then(this.#begin, () => this.#begin(undefined));
  }

  /** For a watch that has reported `''` and ended before it started. One attempt, short enough that no waiting call times out. */
  async #askForStart(): WatchStart {
    const limit = AbortSignal.timeout(Math.ceil(this.#connection.timeoutMs / 2));
    for await (const { id } of readEvents((alive) =>
      this.#connect(undefined, alive, limit, this.#connection.closing),
    ))
      if (id !== undefined) return positionOf(id);
    return undefined;
  }

  /** `alive` aborts at the end of every response, which releases the link to the other signals. */
  #connect(
    since: Position | undefined,
    alive: AbortSignal,
    ...others: AbortSignal[]
  ): Promise<ReadableStream<Uint8Array>> {
    const query = new URLSearchParams({ ...this.#query.bounds, encoding: 'base64' });
    if (this.#query.expiry) query.set('expiry', 'true');
    if (since !== undefined) query.set('since', String(since));
    return this.#connection.follow(`watch?${query.toString()}`, new LinkedAbort(alive, ...others).signal);
  }
}

/** The change in an event. Throws the error of an `error` event, which ends the watch. */
function changeOf({ id, event, data }: EventBlock): Item {
  const json = parsed(data);
  const { code, error } = membersOf(json);
  if (event === 'error' && typeof code === 'string' && typeof error === 'string')
    throw new CodedError(code, error, CODES_OF_ONE_NODE.has(code) ? { details: { status: 503 } } : {});
  const isChange = event === 'set' || event === 'delete' || event === 'expire';
  if (id === undefined || !isChange || !isEntry(json, event === 'set')) throw foreign({ status: 200 });
  const { key, value, version, timestamp, expiresAt } = json;
  const change = { sequence: positionOf(id), key: fromBase64(key), version, timestamp };
  if (event === 'delete' || event === 'expire') return { type: event, ...change };
  const set = { type: 'set', ...change, value: fromBase64(value) } as const;
  return expiresAt === undefined ? set : { ...set, expiresAt };
}
