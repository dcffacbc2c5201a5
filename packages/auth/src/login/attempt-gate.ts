/**
 * Limits how many attempts under one name run at the same time; the others wait. Without this limit, a thousand
 * guesses sent at once would all have begun before the first failure is counted.
 */
import { busy } from '../base/failure.ts';

interface Lane {
  running: number;
  /** Number of attempts that run or wait. */
  attempts: number;
  readonly waiting: (() => void)[];
}

/**
 * How many waiting attempts each finished one wakes: one for the free slot, and one more in case the limit
 * has risen.
 */
const WOKEN_BY_EACH_END = 2;

export class AttemptGate {
  readonly #lanes = new Map<string, Lane>();
  readonly #waitingMax: number;
  #waiting = 0;

  /** `waitingMax` limits how many attempts may wait, over all names. */
  constructor(waitingMax: number) {
    this.#waitingMax = waitingMax;
  }

  /** Number of names with running or waiting attempts. */
  get size(): number {
    return this.#lanes.size;
  }

  /**
   * Runs `attempt` once fewer than `width` others of the name are running; `width` is called before each start.
   * Rejects with `AUTH_BUSY` if too many attempts are waiting.
   */
  async run<Result>(name: string, width: () => number, attempt: () => Promise<Result>): Promise<Result> {
    const lane = this.#lanes.get(name) ?? { running: 0, attempts: 0, waiting: [] };
    this.#lanes.set(name, lane);
    lane.attempts += 1;
    try {
      while (lane.running >= width()) await this.#wait(lane);
      lane.running += 1;
      try {
        return await attempt();
      } finally {
        lane.running -= 1;
      }
    } finally {
      lane.attempts -= 1;
      if (lane.attempts === 0) this.#lanes.delete(name);
      for (const wake of lane.waiting.splice(0, WOKEN_BY_EACH_END)) wake();
    }
  }

  async #wait(lane: Lane): Promise<void> {
    if (this.#waiting >= this.#waitingMax) throw busy(this.#waitingMax);
    this.#waiting += 1;
    await new Promise<void>((resolve) => lane.waiting.push(resolve));
    this.#waiting -= 1;
  }
}
