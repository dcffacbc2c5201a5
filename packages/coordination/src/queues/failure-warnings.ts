/** The warnings of workers without `onError`, limited by time so that they neither flood the log nor stop. */
import { emitWarning } from '@htkv/store/internal';

import { messageOf } from './dead-letter.ts';

const INTERVAL_MS = 60_000;
const MESSAGES_PER_INTERVAL = 20;

export class FailureWarnings {
  readonly #subject: string;
  readonly #messages = new Set<string>();
  #since = 0;
  #omitted = 0;

  constructor(queue: string, what: string) {
    this.#subject = `queue ${JSON.stringify(queue)}: ${what}`;
  }

  report(error: unknown): void {
    const [message, now] = [messageOf(error), performance.now()];
    if (now - this.#since >= INTERVAL_MS) this.#messages.clear();
    if (this.#messages.has(message) || this.#messages.size === MESSAGES_PER_INTERVAL) {
      this.#omitted += 1;
      return;
    }
    if (this.#messages.size === 0) this.#since = now;
    this.#messages.add(message);
    const omitted = this.#omitted === 0 ? '' : ` (${this.#omitted} more since the last warning)`;
    this.#omitted = 0;
    emitWarning('COORDINATION_QUEUE_FAILURE', `${this.#subject}: ${message}${omitted}`);
  }
}
