/**
 * The reservations of one store. A write waits for those that were granted before it and have read one of its keys. A reservation
 * is granted once no earlier one, and no earlier write that is waiting, conflicts with it. Everything waits only for what is older, so
 * nothing deadlocks or starves. Versions keep the writes correct with or without reservations.
 *
 * Whatever waits is listed with the latest thing in its way, and is looked at again only when that ends.
 */
import { realTime, type RealTime } from '../base/real-time.ts';
import { contextOf, type WriteContext } from '../base/write-context.ts';
import { spanOf, spansRead, type UsedKey, type UsedKeys } from './footprint.ts';
import { SpanTree, type Span, type SpanNode } from './span-tree.ts';

/** A process that has sent nothing for so long when one of its reservations expires is taken to be paused. */
const SILENCE_MS = 500;

export interface ReservationTerms {
  readonly id: string;
  /** The commit that was refused. */
  readonly used: UsedKeys;
  /** The keys that the next attempt will ask for with its first read. */
  readonly likelyKeys?: readonly Uint8Array[] | undefined;
  /** The time from its grant until it ends by itself. */
  readonly durationMs: number;
  /** See {@link WriteContext}. */
  readonly within: readonly string[];
}

/** The way to a store's reservations, which may be in another process. */
export interface Reserver {
  /** Whether a write may time out while it waits. */
  readonly hasTimeouts?: boolean;
  /**
   * Resolves with `true` when it is granted, and with `false` if it ends before that. If it exists, what it reserves is
   * replaced, and the result is `false` too. Never rejects.
   */
  reserve(terms: ReservationTerms): Promise<boolean>;
  /** Also reserves the conditions and ranges of `read`. */
  extend?(id: string, read: UsedKeys): void;
  /** Idempotent. */
  release(id: string): void;
}

/** A process that uses a table. */
export class Party {
  readonly reservations: Set<Reservation> = new Set();
  /** By key, its last held write that later ones must follow. */
  readonly lastWrites: Map<string, HeldWrite> = new Map();
  /** The time of its last message, and the last rank by then. The table's own process cannot be paused while the table runs. */
  heardAt: number = Infinity;
  heardAtRank = 0;
}

interface Reservation {
  readonly id: string;
  readonly party: Party;
  readonly durationMs: number;
  /** Its place among the requests. */
  readonly age: number;
  /** Its place among the writes and the other grants, once it is granted. */
  rank: number;
  reads: Span[];
  writes: Span[];
  nodes: (readonly [SpanTree<Reservation>, SpanNode<Reservation>])[];
  readonly granted: PromiseWithResolvers<boolean>;
  readonly heldWrites: HeldWrite[];
  readonly heldRequests: Reservation[];
  cancelTimer: (() => void) | undefined;
}

interface HeldWrite {
  readonly party: Party;
  readonly spans: readonly Span[];
  readonly rank: number;
  /** The earlier writes of its party that it follows. */
  readonly ahead: HeldWrite[];
  readonly heldWrites: HeldWrite[];
  readonly heldRequests: Reservation[];
  /** Undefined once it has started. */
  start: (() => void) | undefined;
}

export class Reservations implements Reserver {
  readonly #startTimer: RealTime['later'] | undefined;
  readonly #own = new Party();
  readonly #byId = new Map<string, Reservation>();
  /** What all reservations read and write, by their ages. */
  readonly #reads = new SpanTree<Reservation>();
  readonly #writes = new SpanTree<Reservation>();
  /** What the granted ones read, by their ranks. */
  readonly #granted = new SpanTree<Reservation>();
  /** The keys of the writes that wait, by their ages. */
  readonly #held = new SpanTree<HeldWrite>();
  /** Those whose waiters have to be looked at again. Undefined unless that is being done. */
  #ended: Reservation[] | undefined;
  #heldCount = 0;
  #lastRank = 0;

  constructor(startTimer?: RealTime['later']) {
    this.#startTimer = startTimer;
  }

  /** Whether nothing is reserved, requested or waiting. */
  get isIdle(): boolean {
    return this.#byId.size === 0 && this.#heldCount === 0;
  }

  get hasHeldWrites(): boolean {
    return this.#heldCount > 0;
  }

  has(id: string): boolean {
    return this.#byId.has(id);
  }

  reserve(terms: ReservationTerms, party: Party = this.#own): Promise<boolean> {
    const { id, used, durationMs, within } = terms;
    const known = this.#byId.get(id);
    if (known !== undefined) {
      this.#cover(known, used);
      return known.granted.promise.then(() => false);
    }
    const reservation: Reservation = {
      id,
      party,
      durationMs,
      age: (this.#lastRank += 1),
      rank: Infinity,
      reads: [],
      writes: [],
      nodes: [],
      granted: Promise.withResolvers(),
      heldWrites: [],
      heldRequests: [],
      cancelTimer: undefined,
    };
    this.#byId.set(id, reservation);
    party.reservations.add(reservation);
    this.#cover(reservation, used);
    // Those in the queue may be waiting for the callback that has made this request.
    const inherited = this.#rankOf(within);
    if (inherited === undefined) this.#grantOrQueue(reservation);
    else this.#grant(reservation, inherited);
    return reservation.granted.promise;
  }

  extend(id: string, read: UsedKeys): void {
    const reservation = this.#byId.get(id);
    if (reservation !== undefined) this.#addReads(reservation, read);
  }

  release(id: string): void {
    const reservation = this.#byId.get(id);
    if (reservation !== undefined) this.#end([reservation]);
  }

  releaseAll(party: Party = this.#own): void {
    this.#end([...party.reservations]);
  }

  /** Call it for each message of another process. */
  hear(party: Party): void {
    party.heardAt = realTime.now();
    party.heardAtRank = this.#lastRank;
  }

  /** Whether a write of this process that starts now would have to wait. */
  holdsBack(keys: readonly UsedKey[], context?: WriteContext): boolean {
    return !this.isIdle && this.#toHold(keys, context ?? contextOf(), this.#own) !== undefined;
  }

  /** Calls `write` once it has nothing to wait for, which may be at once. The waiting writes of one party and key keep their order. */
  admit<Result>(
    keys: readonly UsedKey[],
    context: WriteContext,
    write: () => Result,
    party: Party = this.#own,
  ): Result | Promise<Awaited<Result>> {
    const held = this.isIdle ? undefined : this.#toHold(keys, context, party);
    return held === undefined ? write() : this.#hold(held, context, write);
  }

  /** Resolves when a write of `key` that starts now would be applied; undefined if that is at once. */
  turnOf(key: Uint8Array, options?: object): Promise<undefined> | undefined {
    if (this.isIdle) return undefined;
    const context = contextOf(options);
    const held = this.#toHold([{ key }], context, this.#own);
    return held && this.#hold(held, context, () => undefined);
  }

  /** For a store that applies a write in the call: delays only the result of `write`, which pauses a loop of such writes. */
  delay<Outcome>(key: Uint8Array, options: object, write: Promise<Outcome>): Promise<Outcome> {
    const turn = this.turnOf(key, options);
    return turn === undefined ? write : write.then((outcome) => turn.then(() => outcome));
  }

  /** Replaces what is reserved. */
  #cover(reservation: Reservation, used: UsedKeys): void {
    for (const [tree, node] of reservation.nodes.splice(0)) tree.remove(node);
    reservation.reads = [];
    reservation.writes = used.commands.map(spanOf);
    enter(reservation, this.#writes, reservation.writes, reservation.age);
    this.#addReads(reservation, used);
  }

  #addReads(reservation: Reservation, used: UsedKeys): void {
    const spans = spansRead(used);
    for (const span of spans) reservation.reads.push(span);
    enter(reservation, this.#reads, spans, reservation.age);
    if (reservation.rank !== Infinity) enter(reservation, this.#granted, spans, reservation.rank);
  }

  #grantOrQueue(reservation: Reservation): void {
    const { reads, writes, age } = reservation;
    const [reader, writer] = [this.#reads.latest(writes, age), this.#writes.latest(reads, age)];
    const rival =
      ((reader?.age ?? 0) > (writer?.age ?? 0) ? reader : writer) ?? this.#held.latest(reads, age);
    if (rival === undefined) this.#grant(reservation, (this.#lastRank += 1));
    else rival.heldRequests.push(reservation);
  }

  #grant(reservation: Reservation, rank: number): void {
    reservation.rank = rank;
    enter(reservation, this.#granted, reservation.reads, rank);
    const startTimer = this.#startTimer ?? realTime.later;
    reservation.cancelTimer = startTimer(reservation.durationMs, () => this.#expire(reservation));
    reservation.granted.resolve(true);
  }

  /** A paused process would let each of its requests expire in turn, so it loses all that it has not begun to use. */
  #expire(expired: Reservation): void {
    const { heardAt, heardAtRank, reservations } = expired.party;
    if (!reservations.has(expired)) return;
    const isPaused = realTime.now() - heardAt >= SILENCE_MS;
    this.#end(
      isPaused ? [...reservations].filter((each) => each === expired || each.rank > heardAtRank) : [expired],
    );
  }

  #end(reservations: readonly Reservation[]): void {
    // A write that starts below may end the reservation of its caller.
    const isOutermost = this.#ended === undefined;
    const ended = (this.#ended ??= []);
    for (const reservation of reservations) {
      this.#byId.delete(reservation.id);
      reservation.party.reservations.delete(reservation);
      for (const [tree, node] of reservation.nodes.splice(0)) tree.remove(node);
      reservation.cancelTimer?.();
      reservation.granted.resolve(false);
      ended.push(reservation);
    }
    if (!isOutermost) return;
    // Writes come first, so that they do not spoil the attempts that are granted next.
    const started: HeldWrite[] = [];
    for (const { heldWrites } of ended) this.#startWrites(heldWrites.splice(0), started);
    this.#ended = undefined;
    for (const { heldRequests } of [...ended, ...started])
      for (const request of heldRequests.splice(0))
        if (request.party.reservations.has(request)) this.#grantOrQueue(request);
  }

  /** Adds their followers to `writes`, and those that no longer wait to `started`. */
  #startWrites(writes: HeldWrite[], started: HeldWrite[]): void {
    for (const write of writes) {
      const obstacle = this.#obstacleOf(write);
      if (obstacle !== undefined) {
        obstacle.heldWrites.push(write);
        continue;
      }
      const { start, party } = write;
      write.start = undefined;
      this.#heldCount -= 1;
      for (const { from } of write.spans)
        if (party.lastWrites.get(from) === write) party.lastWrites.delete(from);
      start!();
      started.push(write);
      for (const follower of write.heldWrites.splice(0)) writes.push(follower);
    }
  }

  /** Undefined if the write has nothing to wait for. */
  #toHold(keys: readonly UsedKey[], { within, isUrgent }: WriteContext, party: Party): HeldWrite | undefined {
    if (isUrgent === true) return undefined;
    const spans = keys.map(spanOf);
    const inherited = this.#rankOf(within);
    // A holder follows no write, since that may be waiting for it.
    const mayFollow = inherited === undefined && party.lastWrites.size > 0;
    const ahead = mayFollow ? spans.flatMap(({ from }) => party.lastWrites.get(from) ?? []) : [];
    const rank = inherited ?? this.#lastRank + 1;
    const write: HeldWrite = {
      party,
      spans,
      rank,
      ahead,
      heldWrites: [],
      heldRequests: [],
      start: undefined,
    };
    return this.#obstacleOf(write) && write;
  }

  #hold<Result>(held: HeldWrite, context: WriteContext, write: () => Result): Promise<Awaited<Result>> {
    const { promise, resolve, reject } = Promise.withResolvers<Awaited<Result>>();
    const age = (this.#lastRank += 1);
    const nodes = held.spans.map((span) => this.#held.add(span, age, held));
    held.start = () => {
      for (const node of nodes) this.#held.remove(node);
      try {
        resolve(write() as Awaited<Result>);
      } catch (error) {
        reject(error);
      }
    };
    this.#heldCount += 1;
    if (context.isRetried !== true && this.#rankOf(context.within) === undefined)
      for (const { from } of held.spans) held.party.lastWrites.set(from, held);
    this.#obstacleOf(held)!.heldWrites.push(held);
    return promise;
  }

  #obstacleOf({ ahead, spans, rank }: HeldWrite): HeldWrite | Reservation | undefined {
    while (ahead.length > 0 && ahead.at(-1)!.start === undefined) ahead.pop();
    return ahead.at(-1) ?? this.#granted.latest(spans, rank);
  }

  /** The earliest rank of those that are granted. */
  #rankOf(ids: readonly string[] = []): number | undefined {
    let rank = Infinity;
    for (const id of ids) rank = Math.min(rank, this.#byId.get(id)?.rank ?? Infinity);
    return rank === Infinity ? undefined : rank;
  }
}

function enter(
  reservation: Reservation,
  tree: SpanTree<Reservation>,
  spans: readonly Span[],
  age: number,
): void {
  for (const span of spans) reservation.nodes.push([tree, tree.add(span, age, reservation)]);
}
