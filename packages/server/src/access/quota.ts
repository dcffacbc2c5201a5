/** An amount that the requests of all threads share: places, or bytes. */
import { HttpFailure } from '../http-failure.ts';
import type { HeldCount, SharedCounts } from '../observation/shared-counts.ts';

export class Quota {
  readonly #counts: SharedCounts;
  readonly #name: HeldCount;
  readonly most: number;

  constructor(counts: SharedCounts, name: HeldCount, most: number) {
    this.#counts = counts;
    this.#name = name;
    this.most = most;
  }

  /** Returns what gives the amount back, once. Throws `SERVER_BUSY` if there is not as much left. */
  take(amount = 1): () => void {
    const counts = this.#counts;
    const name = this.#name;
    // Taken first and given back if it was too much: threads that look at the same time cannot both get the last place.
    counts.add(name, amount);
    if (counts.sum(name) > this.most) {
      counts.add(name, -amount);
      const what = name === 'bodyBytes' ? 'large requests' : name;
      throw new HttpFailure(503, 'SERVER_BUSY', `the server has too many ${what}; try again`, {
        'retry-after': '1',
      });
    }
    let held = amount;
    return () => {
      counts.add(name, -held);
      held = 0;
    };
  }
}
