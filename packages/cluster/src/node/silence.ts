/** For how long the log has been silent while this node could listen: a stalled event loop neither sends heartbeats nor receives. */
import type { Follower } from './follower.ts';
import type { Tasks } from './tasks.ts';

/** So much of a stall may go unnoticed. */
const TICK_MS = 125;
/** After this time without a record, stalls count too, so that they cannot hide that a node is cut off. */
const EXCUSED_MS_MAX = 5_000;

export class Silence {
  readonly #follower: Follower;
  readonly #tasks: Tasks;
  #tickAt: number;
  /** The stalls between the last record and the last tick. Outdated if a record has arrived since that tick. */
  #stalledMs = 0;

  constructor(follower: Follower, tasks: Tasks) {
    this.#follower = follower;
    this.#tasks = tasks;
    this.#tickAt = tasks.now();
    tasks.every(TICK_MS, 'measuring stalls', () => {
      const now = tasks.now();
      [this.#stalledMs, this.#tickAt] = [this.#stalledMsAt(now), now];
    });
  }

  get milliseconds(): number {
    const now = this.#tasks.now();
    const ageMs = now - this.#follower.appliedAt;
    return ageMs >= EXCUSED_MS_MAX ? ageMs : Math.max(0, ageMs - this.#stalledMsAt(now));
  }

  /** Includes a tick that is overdue, because a request may be handled before it. */
  #stalledMsAt(now: number): number {
    const { appliedAt } = this.#follower;
    const earlierMs = appliedAt >= this.#tickAt ? 0 : this.#stalledMs;
    return earlierMs + Math.max(0, now - Math.max(appliedAt, this.#tickAt + TICK_MS));
  }
}
