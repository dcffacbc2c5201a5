/** A quota that the requests of all threads share, in slots or bytes. */
import { HttpFailure } from '../base/http-failure.ts';
import type { Gauge, SharedCounts } from '../counts/shared-counts.ts';
import type { Exchange } from './exchange.ts';

/** A quota that a request may exceed while no other holds any of it. */
export interface QuotaSize {
  readonly together: number;
  readonly alone: number;
}

/** What the requests of one API key hold in this thread. */
interface Share {
  total: number;
  /** The request of each release function, oldest first. */
  readonly holders: Map<() => void, Exchange>;
}

export class Quota {
  readonly #counts: SharedCounts;
  readonly #name: Gauge;
  /** By key id. Keys that may write everything have no share: their requests are never ended for others. */
  readonly #shares = new Map<string, Share>();
  /** What each request holds: its body and its response may both count. */
  readonly #held = new WeakMap<Exchange, number>();
  readonly #together: number;
  /** The most that one request can get. */
  readonly most: number;

  constructor(counts: SharedCounts, name: Gauge, size: number | QuotaSize) {
    this.#counts = counts;
    this.#name = name;
    this.#together = typeof size === 'number' ? size : size.together;
    this.most = typeof size === 'number' ? size : size.alone;
  }

  /** Whether another request, in any thread, holds a part of it. */
  isHeldBesides(exchange: Exchange): boolean {
    return this.#counts.sum(this.#name) > (this.#held.get(exchange) ?? 0);
  }

  /**
   * Takes `amount`, and returns an idempotent function that releases it. Throws `SERVER_BUSY` if too little
   * is left.
   */
  take(amount = 1, most: number = this.#together): () => void {
    const counts = this.#counts;
    const name = this.#name;
    // Add first and undo on overflow, so that concurrent threads cannot both take the last slot.
    counts.add(name, amount);
    if (counts.sum(name) > most) {
      counts.add(name, -amount);
      const what = name === 'bodyBytes' ? 'large requests' : name;
      throw new HttpFailure(503, 'SERVER_BUSY', `the server has too many ${what} in progress; try again`, {
        'retry-after': '1',
      });
    }
    let held = amount;
    return () => {
      counts.add(name, -held);
      held = 0;
    };
  }

  /**
   * Takes `amount` for the request's API key, and returns the function that releases it. One key may use the
   * whole quota, but only until a key that holds less needs a part of it. Throws `SERVER_BUSY`.
   */
  takeFor(exchange: Exchange, amount = 1): () => void {
    const { caller } = exchange;
    const { keyId = '' } = caller;
    const share: Share = this.#shares.get(keyId) ?? { total: 0, holders: new Map() };
    if (!this.#hasCapacity(amount)) this.#reclaim(amount, share.total + amount);
    const giveBack = this.#takeAs(exchange, amount);
    if (caller.hasRole('write')) return giveBack;
    const release = (): void => {
      if (!share.holders.delete(release)) return;
      giveBack();
      share.total -= amount;
      if (share.holders.size === 0) this.#shares.delete(keyId);
    };
    share.total += amount;
    share.holders.set(release, exchange);
    this.#shares.set(keyId, share);
    return release;
  }

  #takeAs(exchange: Exchange, amount: number): () => void {
    const own = (this.#held.get(exchange) ?? 0) + amount;
    // A total that is no more than its own means that the request is alone.
    const giveBack = this.take(amount, Math.min(this.most, Math.max(this.#together, own)));
    this.#held.set(exchange, own);
    let held = amount;
    return () => {
      giveBack();
      this.#held.set(exchange, this.#held.get(exchange)! - held);
      held = 0;
    };
  }

  #hasCapacity(amount: number): boolean {
    return this.#counts.sum(this.#name) + amount <= this.#together;
  }

  /** Ends the newest requests of the key that holds most, if that is more than `wantedTotal`, until `amount` is free. */
  #reclaim(amount: number, wantedTotal: number): void {
    let largest: Share | undefined;
    for (const share of this.#shares.values())
      if (share.total > (largest?.total ?? wantedTotal)) largest = share;
    for (const [release, { response }] of [...(largest?.holders ?? [])].toReversed()) {
      if (this.#hasCapacity(amount)) return;
      release();
      response.req.socket.destroy();
    }
  }
}
