/**
 * The reservations of one store. A write waits for those that were granted before it and have read one of its keys. A reservation
 * is granted once no earlier one conflicts with it. Everything waits only for what is older, so nothing deadlocks or starves.
 * Versions keep the writes correct with or without reservations.
 */
import { copyBytes, keyText } from '@htkv/state';

import { realTime, type RealTime } from '../base/real-time.ts';
import { Footprint, type RunningReads, type UsedKey, type UsedKeys } from './footprint.ts';
import { currentPrecedence, type Precedence } from './precedence.ts';

export interface ReservationTerms {
  readonly id: string;
  /** The commit that was refused. */
  readonly used: UsedKeys;
  /** The time from its grant until it ends by itself. */
  readonly durationMs: number;
  /** See {@link Precedence}. */
  readonly within: readonly string[];
}

/** The way to a store's reservations, which may be in another process. */
export interface Reserver {
  /** Resolves when it is granted or released, with `false` if it existed; only what it reserves is then replaced. Never rejects. */
  reserve(terms: ReservationTerms): Promise<boolean>;
  /** Also reserves what an attempt reads from now on. */
  follow?(id: string, reads: RunningReads): void;
  /** Idempotent. */
  release(id: string): void;
}

interface Reservation {
  footprint: Footprint;
  /** Its place among the writes and the other grants, once it is granted. */
  rank: number;
  granted?: Promise<void>;
  readonly ended: PromiseWithResolvers<void>;
  cancelTimer?: () => void;
}

interface HeldWrite {
  readonly keys: readonly UsedKey[];
  readonly rank: number;
  /** Its keys in the name of its caller. Empty for the holder of a reservation, since an earlier write may be waiting for that. */
  readonly names: readonly string[];
  /** Whether later writes with one of these names wait for it. */
  readonly isFollowed: boolean;
  readonly start: () => void;
  blocker?: Reservation | undefined;
}

export class Reservations implements Reserver {
  readonly #startTimer: RealTime['later'] | undefined;
  readonly #byId = new Map<string, Reservation>();
  /** In the order of their requests. */
  readonly #queue: Reservation[] = [];
  readonly #granted = new Set<Reservation>();
  #held: HeldWrite[] = [];
  readonly #followed = new Set<string>();
  #lastRank = 0;

  constructor(startTimer?: RealTime['later']) {
    this.#startTimer = startTimer;
  }

  /** Whether nothing is reserved or requested. */
  get isIdle(): boolean {
    return this.#queue.length === 0;
  }

  async reserve(terms: ReservationTerms): Promise<boolean> {
    const footprint = new Footprint(terms.used);
    const known = this.#byId.get(terms.id);
    const reservation = known ?? { footprint, rank: Infinity, ended: Promise.withResolvers() };
    if (known === undefined) {
      this.#byId.set(terms.id, reservation);
      this.#queue.push(reservation);
      reservation.granted = this.#grant(reservation, terms);
    } else known.footprint = footprint;
    await Promise.race([reservation.granted, reservation.ended.promise]);
    return known === undefined;
  }

  footprintOf(id: string): Footprint | undefined {
    return this.#byId.get(id)?.footprint;
  }

  follow(id: string, reads: RunningReads): void {
    const footprint = this.footprintOf(id);
    if (footprint !== undefined) footprint.running = reads;
  }

  release(id: string): void {
    const reservation = this.#byId.get(id);
    if (reservation === undefined) return;
    this.#byId.delete(id);
    this.#queue.splice(this.#queue.indexOf(reservation), 1);
    this.#granted.delete(reservation);
    reservation.cancelTimer?.();
    reservation.ended.resolve();
    const held = this.#held;
    this.#held = [];
    this.#followed.clear();
    for (const write of held) if (!this.#hold(write)) write.start();
  }

  /** Calls `write` once it has nothing to wait for, which may be at once. The waiting writes of one `caller` and key keep their order. */
  admit<Result>(
    keys: readonly UsedKey[],
    { within, isRetried, isUrgent }: Precedence,
    write: () => Result,
    caller = 0,
  ): Result | Promise<Awaited<Result>> {
    if (this.#granted.size === 0 || isUrgent === true) return write();
    const rank = this.#rankOf(within);
    const { promise, resolve, reject } = Promise.withResolvers<Awaited<Result>>();
    const start = async (): Promise<void> => resolve(await write());
    const isHeld = this.#hold({
      keys,
      rank: rank ?? (this.#lastRank += 1),
      names: rank === undefined ? keys.map(({ key }) => `${caller} ${keyText(key)}`) : [],
      isFollowed: isRetried !== true,
      start: () => void start().catch(reject),
    });
    return isHeld ? promise : write();
  }

  /** For a store that applies a write in the call: delays only the result of `write`, which pauses a loop of such writes. */
  delay<Outcome>(key: Uint8Array, write: Promise<Outcome>): Promise<Outcome> {
    if (this.#granted.size === 0) return write;
    const admitted = this.admit([{ key: copyBytes(key) }], currentPrecedence(), () => undefined);
    return admitted === undefined ? write : write.then((outcome) => admitted.then(() => outcome));
  }

  async #grant(reservation: Reservation, { id, durationMs, within }: ReservationTerms): Promise<void> {
    // Those in the queue may be waiting for the callback that has made this request.
    const inherited = this.#rankOf(within);
    for (let rival; inherited === undefined && (rival = this.#lastRivalOf(reservation)) !== undefined;)
      await rival.ended.promise;
    if (this.#byId.get(id) !== reservation) return;
    reservation.rank = inherited ?? (this.#lastRank += 1);
    this.#granted.add(reservation);
    reservation.cancelTimer = (this.#startTimer ?? realTime.later)(durationMs, () => this.release(id));
  }

  /** The last, so that the end of a reservation wakes only the next one for its key. */
  #lastRivalOf(reservation: Reservation): Reservation | undefined {
    for (let index = this.#queue.indexOf(reservation) - 1; index >= 0; index -= 1)
      if (this.#queue[index]!.footprint.conflictsWith(reservation.footprint)) return this.#queue[index];
    return undefined;
  }

  /** The earliest rank of those that are granted. */
  #rankOf(ids: readonly string[] = []): number | undefined {
    const rank = Math.min(...ids.map((id) => this.#byId.get(id)?.rank ?? Infinity));
    return rank === Infinity ? undefined : rank;
  }

  /** Returns whether the write has to wait. */
  #hold(write: HeldWrite): boolean {
    if (write.blocker === undefined || !this.#granted.has(write.blocker))
      write.blocker = this.#blockerOf(write);
    if (write.blocker === undefined && !write.names.some((name) => this.#followed.has(name))) return false;
    this.#held.push(write);
    if (write.isFollowed) for (const name of write.names) this.#followed.add(name);
    return true;
  }

  #blockerOf({ keys, rank }: HeldWrite): Reservation | undefined {
    for (const each of this.#granted) if (each.rank < rank && each.footprint.hasReadAny(keys)) return each;
    return undefined;
  }
}
