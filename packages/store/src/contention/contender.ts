/** One call that repeats its commit after conflicts. Once it keeps losing, it reserves what it has read. */
import { realTime } from '../base/real-time.ts';
import { holders, type WriteContext } from '../base/write-context.ts';
import { BusyKeys } from './busy-keys.ts';
import type { UsedKey, UsedKeys } from './footprint.ts';
import type { Reservations, Reserver } from './reservations.ts';

/** Most calls succeed before this many conflicts, and so delay no other write. */
export const LOSSES_BEFORE_RESERVING = 2;
/** How long a reservation lasts beyond twice the duration of an attempt. */
const RESERVATION_MS = 1_000;
const RESERVATION_MS_MAX = 10_000;
/** A callback that waits for another caller's write lets each reservation expire, and delays that write every time. */
const RESERVATIONS_MAX = 3;
const RETRIED: WriteContext = { isRetried: true };

/** Ids meet in the owner of a directory. */
let idPrefix: string | undefined;
let lastId = 0;

export class Contender {
  readonly #reserver: Reserver;
  /** Set if the store's writes do not wait by themselves. */
  readonly #gate: Reservations | undefined;
  #id: string | undefined;
  #leaveBusyKeys: (() => void) | undefined;
  #losses = 0;
  #reservations = 0;
  readonly #startedAt = realTime.now();
  #retriedAt: number | undefined;
  /** The duration of the last retry without a reservation. */
  #attemptMs = 0;

  /** `ofStore` is that of the store's backend. Without it, only the calls that share `own` wait for each other. */
  constructor(ofStore: Reserver);
  constructor(ofStore: Reserver | undefined, own: Reservations);
  constructor(ofStore: Reserver | undefined, own?: Reservations) {
    this.#reserver = ofStore ?? own!;
    this.#gate = ofStore === undefined ? own : undefined;
  }

  get hasReserved(): boolean {
    return this.#id !== undefined;
  }

  /** Whether a reservation has yet to be tried, and would hold all writers back for a whole attempt without failing them. */
  get canHoldWriters(): boolean {
    const isEnforced = this.#gate === undefined && this.#reserver.hasTimeouts !== true;
    return isEnforced && this.#id === undefined && this.#attemptMs < RESERVATION_MS_MAX;
  }

  /** Runs an attempt, whose own writes do not wait for its reservation. */
  run<Result>(attempt: () => Promise<Result>): Promise<Result> {
    const id = this.#id;
    return id === undefined ? attempt() : holders.enter(id, attempt).finally(() => holders.leave(id));
  }

  /** Adds what the running attempt reads to its reservation. */
  extend(read: UsedKeys): void {
    if (this.#id !== undefined) this.#reserver.extend?.(this.#id, read);
  }

  /** `submit` gets the context for the store's commit, unless the waiting is done here. */
  commit<Result>(
    keys: readonly UsedKey[],
    submit: (context?: WriteContext) => Result,
  ): Result | Promise<Awaited<Result>> {
    const id = this.#id;
    let context = RETRIED;
    if (id !== undefined) context = { isRetried: true, within: [...holders.enclosing(), id], ends: id };
    else if (holders.isInUse) context = { isRetried: true, within: holders.enclosing() };
    if (id === undefined && this.#retriedAt !== undefined) this.#attemptMs = realTime.now() - this.#retriedAt;
    return this.#gate === undefined ? submit(context) : this.#gate.admit(keys, context, submit);
  }

  /** Notes a refused commit. The next attempt awaits the result. */
  lose(used: UsedKeys, isLastChance = false, likelyKeys?: readonly Uint8Array[]): Promise<void> | undefined {
    this.#losses += 1;
    this.#retriedAt = realTime.now();
    // On a busy key, a plain retry would wait for the other calls, and lose again. But it is what measures a slow attempt.
    const isQuick = this.#retriedAt - this.#startedAt < RESERVATION_MS / 4;
    const keepsLosing =
      this.#losses >= LOSSES_BEFORE_RESERVING ||
      isLastChance ||
      (isQuick && BusyKeys.of(this.#reserver).hasAny(used.conditions ?? []));
    return keepsLosing && this.#reservations < RESERVATIONS_MAX ? this.#reserve(used, likelyKeys) : undefined;
  }

  /** Idempotent. */
  end(): void {
    if (this.#id !== undefined) this.#reserver.release(this.#id);
    this.#leaveBusyKeys?.();
    this.#id = this.#leaveBusyKeys = undefined;
  }

  async #reserve(used: UsedKeys, likelyKeys: readonly Uint8Array[] | undefined): Promise<void> {
    const id =
      (this.#id ??= `${(idPrefix ??= crypto.getRandomValues(new Uint32Array(2)).join())} ${(lastId += 1)}`);
    this.#leaveBusyKeys ??= BusyKeys.of(this.#reserver).add(used.commands);
    const slackMs = this.#gate === undefined ? 2 * this.#attemptMs : 0;
    const durationMs = Math.min(RESERVATION_MS + slackMs, RESERVATION_MS_MAX);
    if (await this.#reserver.reserve({ id, used, likelyKeys, durationMs, within: holders.enclosing() }))
      this.#reservations += 1;
  }
}
