/**
 * Keeps the timeouts of a queue's groups from adding up. From a request that has gone unanswered until the next response, an update that
 * waits behind others gives up, before its callback has run, once it has waited for as long as a request may.
 */
import { realTime, TIMER_MS_MAX } from '@htkv/store/internal';

import { isOutage, notSent } from '../base/call-order.ts';

export interface Abandonable {
  readonly done: { reject(error: Error): void };
  /** Set when it has been rejected with this error. It must not be applied then. */
  abandoned: Error | undefined;
}

export class UpdateDeadlines {
  readonly #timeoutMs: number;
  /** When each began to wait, in that order. */
  readonly #waiting = new Map<Abandonable, number>();
  #heardAt = -Infinity;
  #isSilent = false;
  #stopTimer: (() => void) | undefined;

  constructor(timeoutMs: number) {
    this.#timeoutMs = Math.min(timeoutMs, TIMER_MS_MAX);
  }

  add(update: Abandonable): void {
    this.#waiting.set(update, realTime.now());
    if (this.#isSilent) this.#stopTimer ??= realTime.whenever(this.#timeoutMs, this.#onTimer);
  }

  /** Call it when an update has failed. A long wait alone says nothing about the store: a transaction may have reserved the key. */
  readonly noteFailure = (error: unknown): void => {
    if (this.#isSilent || !isOutage(error)) return;
    this.#isSilent = true;
    this.#onTimer();
  };

  /** Call it when the store has responded with the value for `update`, whose own requests have their timeouts from then on. */
  noteRead(update: Abandonable): void {
    this.#waiting.delete(update);
    this.#heardAt = realTime.now();
    this.end();
  }

  end(): void {
    this.#isSilent = false;
    this.#stopTimer?.();
    this.#stopTimer = undefined;
  }

  readonly #onTimer = (): void => {
    this.#stopTimer = undefined;
    for (const [update, since] of this.#waiting) {
      const leftMs = Math.max(since, this.#heardAt) + this.#timeoutMs - realTime.now();
      if (leftMs > 0) return void (this.#stopTimer = realTime.whenever(leftMs, this.#onTimer));
      this.#waiting.delete(update);
      update.done.reject((update.abandoned = notSent()));
    }
  };
}
