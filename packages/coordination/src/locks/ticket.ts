/**
 * The order of waiters in different threads and processes. Each waiter draws a number, and the first of a line shows its number as a
 * key that expires unless it is renewed. Tickets only decide who tries next; the lock's own key excludes. So where the store refuses
 * them, for a quota or a scope, or for lack of ranges, waiters go without.
 */
import type { KvStore } from '@htkv/store';
import { inBackground } from '@htkv/store/internal';

import { isOutage } from '../base/store-failure.ts';
import { startTimer } from '../base/timers.ts';

/** The bounds of the time for which the ticket of a dead waiter holds up others. */
const TTL_MS_MIN = 1_000;
const TTL_MS_MAX = 3_000;
const RENEWALS_PER_TTL = 3;
const NUMBER_DIGITS = 16;
/** Stands for the number of a waiter who could draw none: after all others. */
const LAST = Number.MAX_SAFE_INTEGER;

export class Ticket {
  readonly #store: KvStore;
  readonly #prefix: string;
  #number: number | undefined;
  #cancelRenewal: (() => void) | undefined;
  /** Writes are made in order, so that a late renewal does not bring a ticket back. */
  #writing: Promise<unknown> = Promise.resolve();

  constructor(store: KvStore, name: string) {
    this.#store = store;
    this.#prefix = `locks/.waiting/${name.length}:${name}/`;
  }

  /** A number that is higher than all earlier ones: the version of a write that leaves nothing behind. Never rejects. */
  async draw(): Promise<number> {
    const key = this.#prefix;
    if (!this.#store.supports.ranges) return LAST;
    try {
      const commands = [
        { type: 'set', key, value: '' },
        { type: 'delete', key },
      ] as const;
      return (await this.#store.commit(commands, inBackground({ durability: 'memory' }))).versions[0] ?? LAST;
    } catch {
      return LAST;
    }
  }

  /** The key of the ticket just before `number`; without a number, that of the last one. */
  async before(number: number = LAST): Promise<string | undefined> {
    if (!this.#store.supports.ranges) return undefined;
    try {
      const range = { gt: this.#prefix, lt: this.#keyOf(number), reverse: true, limit: 1 };
      for await (const key of this.#store.keys(range)) return new TextDecoder().decode(key);
    } catch (error) {
      if (isOutage(error)) throw error;
    }
    return undefined;
  }

  /** Replaces the number that is shown; `undefined` shows none. Never rejects. */
  async show(given: number | undefined, lockTtl = 0): Promise<void> {
    const [old, number] = [this.#number, given === LAST ? undefined : given];
    if (old === number) return;
    this.#number = number;
    this.#cancelRenewal?.();
    if (number !== undefined) this.#renew(number, Math.min(TTL_MS_MAX, Math.max(TTL_MS_MIN, lockTtl)));
    if (old !== undefined)
      this.#write(() => this.#store.delete(this.#keyOf(old), inBackground({ durability: 'memory' })));
    await this.#writing;
  }

  #renew(number: number, ttl: number): void {
    this.#write(async () => {
      if (this.#number !== number) return;
      try {
        await this.#store.put(this.#keyOf(number), '', inBackground({ ttl, durability: 'memory' }));
      } finally {
        if (this.#number === number)
          this.#cancelRenewal = startTimer(ttl / RENEWALS_PER_TTL, () => this.#renew(number, ttl));
      }
    });
  }

  #write(write: () => Promise<unknown>): void {
    this.#writing = this.#writing.then(write).catch(() => undefined);
  }

  #keyOf(number: number): string {
    return this.#prefix + String(number).padStart(NUMBER_DIGITS, '0');
  }
}
