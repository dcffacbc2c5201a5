/** Runs the calls of a thread that read and then write the same key one after the other, in the order in which they were made. */
import { keyText } from '@htkv/state/internal';

import { realTime } from '../base/real-time.ts';
import { holders } from '../base/write-context.ts';
import type { UsedKey } from './footprint.ts';

/** The longest that one call delays the next, so that one that hangs does not block the others for good. */
const TURN_MS = 1_000;

export class KeyQueues {
  /** By key, the end of the last call. */
  readonly #last = new Map<string, Promise<void>>();

  hasAny(keys: readonly UsedKey[]): boolean {
    return this.#last.size > 0 && keys.some(({ key }) => this.#last.has(keyText(key)));
  }

  /** Resolves when it is the caller's turn, with the function that ends it. All queues are joined at once, so there is no deadlock. */
  async join(keys: readonly UsedKey[]): Promise<() => void> {
    if (holdsReservation()) return () => undefined;
    const names = keys.map(({ key }) => keyText(key));
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const before = names.map((name) => this.#last.get(name)).filter((call) => call !== undefined);
    for (const name of names) this.#last.set(name, ended);
    await Promise.all(before);
    const end = (): void => {
      stopTimer();
      for (const name of names) if (this.#last.get(name) === ended) this.#last.delete(name);
      resolve();
    };
    const stopTimer = realTime.later(TURN_MS, end);
    return end;
  }
}

/** The commits of those ahead may then be waiting for the caller. */
function holdsReservation(): boolean {
  return holders.isInUse && holders.enclosing().length > 0;
}
