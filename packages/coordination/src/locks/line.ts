/**
 * The waiters for one lock that use the same store object, in order. Only the first calls the store: it waits for the ticket before
 * its own to go, and then for the lock. So a release wakes one waiter, however many there are.
 */
import type { KvStore } from '@htkv/store';

import { isOutage } from '../base/store-failure.ts';
import { Blocker } from './blocker.ts';
import { tryClaim, type Claim, type Lock } from './lock.ts';
import { Ticket } from './ticket.ts';

interface Waiter extends PromiseWithResolvers<Lock> {
  readonly claim: Claim;
  /** Aborts when it has stopped waiting. */
  readonly left: AbortController;
  number?: Promise<number>;
}

const lines = new WeakMap<KvStore, Map<string, Line>>();

/** Rejects with the reason of `signal` at once, also if the store does not respond. */
export function waitInLine(claim: Claim, name: string, signal: AbortSignal | undefined): Promise<Lock> {
  const ofStore = lines.get(claim.store) ?? new Map<string, Line>();
  const line = ofStore.get(name) ?? new Line(new Ticket(claim.store, name), () => ofStore.delete(name));
  lines.set(claim.store, ofStore.set(name, line));
  return line.join(claim, signal);
}

class Line {
  readonly #ticket: Ticket;
  readonly #onEmpty: () => void;
  readonly #waiters = new Set<Waiter>();
  #isServing = false;
  /** Draws are made one after the other, so that numbers are in the order of the line. */
  #lastDraw: Promise<number> = Promise.resolve(0);
  /** The draw that has not begun yet, which all who arrive until then share. */
  #nextDraw: Promise<number> | undefined;

  constructor(ticket: Ticket, onEmpty: () => void) {
    this.#ticket = ticket;
    this.#onEmpty = onEmpty;
  }

  join(claim: Claim, signal: AbortSignal | undefined): Promise<Lock> {
    const waiter: Waiter = { claim, left: new AbortController(), ...Promise.withResolvers<Lock>() };
    const giveUp = (): void => this.#reject(waiter, signal!.reason);
    signal?.addEventListener('abort', giveUp);
    this.#waiters.add(waiter);
    // A caller who finds the lock free and without waiters needs no number.
    if (this.#isServing) for (const each of [this.#first!, waiter]) each.number ??= this.#draw();
    else void this.#serveAll();
    return waiter.promise.finally(() => signal?.removeEventListener('abort', giveUp));
  }

  get #first(): Waiter | undefined {
    return this.#waiters.values().next().value;
  }

  async #serveAll(): Promise<void> {
    this.#isServing = true;
    for (let waiter; (waiter = this.#first) !== undefined;) {
      try {
        const lock = await this.#acquire(waiter);
        this.#waiters.delete(waiter);
        // The next ticket is there before this lock can be released.
        await this.#showFirst();
        if (waiter.left.signal.aborted) await lock?.release();
        else waiter.resolve(lock!);
      } catch (error) {
        for (const each of isOutage(error) ? this.#waiters : [waiter]) this.#reject(each, error);
        await this.#showFirst();
      }
    }
    this.#onEmpty();
  }

  /** Undefined if the waiter has left. */
  async #acquire(waiter: Waiter): Promise<Lock | undefined> {
    const { claim, left } = waiter;
    let blocker: Blocker | undefined;
    if (waiter.number === undefined && (await this.#ticket.before()) === undefined) {
      const lock = await tryClaim(claim);
      if (lock !== undefined) return lock;
    }
    const number = await (waiter.number ??= this.#draw());
    await this.#ticket.show(number, claim.ttl);
    while (!left.signal.aborted) {
      const key = (await this.#ticket.before(number)) ?? claim.key;
      if (blocker?.key !== key) blocker = new Blocker(claim.store, key);
      if (!(await blocker.isGone(left.signal)) || key !== claim.key) continue;
      // The holder may have shown the ticket of an earlier waiter, and released, since the tickets were read.
      if ((await this.#ticket.before(number)) !== undefined || left.signal.aborted) continue;
      const lock = await tryClaim(claim);
      if (lock !== undefined) return lock;
    }
    return undefined;
  }

  async #showFirst(): Promise<void> {
    const first = this.#first;
    await this.#ticket.show(await first?.number, first?.claim.ttl);
    if (first !== this.#first) await this.#showFirst();
  }

  #draw(): Promise<number> {
    return (this.#nextDraw ??= this.#lastDraw =
      this.#lastDraw.then(() => {
        this.#nextDraw = undefined;
        return this.#ticket.draw();
      }));
  }

  #reject(waiter: Waiter, reason: unknown): void {
    this.#waiters.delete(waiter);
    waiter.left.abort(reason);
    waiter.reject(reason);
  }
}
