/**
 * The capacity of one worker. A job takes a slot from its claim until its handler has succeeded, so the next job is claimed while
 * the last is being finished. It takes a turn from its start until its end is stored or overdue, so that next job does not start
 * earlier. A worker has `concurrency` of each.
 */
import { Interruption, type Task } from './attempt.ts';

export class WorkerSlots {
  readonly task: Task;
  readonly interruption: Interruption = new Interruption();
  /** The number of slots that can take a job. */
  free: number;
  readonly #concurrency: number;
  /** The number of claims and attempts that are under way. */
  #busy = 0;
  #freeTurns: number;
  /** The jobs that wait for a turn, in the order of their claims. */
  readonly #waiting: ((mayStart: boolean) => void)[] = [];
  #isClosed = false;
  #onIdle: (() => void) | undefined;

  constructor(task: Task, concurrency: number) {
    this.task = task;
    this.free = this.#freeTurns = this.#concurrency = concurrency;
  }

  /** A worker whose jobs cannot be finished must not go on to run all others. */
  get mayClaimAhead(): boolean {
    return this.#busy + this.free < 2 * this.#concurrency;
  }

  /** Returns whether the job is claimed ahead: it has the slot only because an earlier job is not finished yet. */
  beginClaim(): boolean {
    this.free -= 1;
    return (this.#busy += 1) > this.#concurrency;
  }

  /** The claim was lost, or its attempt has ended. */
  endClaim(): void {
    if ((this.#busy -= 1) === 0) this.#onIdle?.();
  }

  freeSlot(): void {
    this.free += 1;
  }

  /** False for a job that was claimed ahead, if the worker closes first. Jobs get their turns in the order of the calls. */
  takeTurn(isAhead: boolean): boolean | Promise<boolean> {
    if (isAhead && this.#isClosed) return false;
    if (this.#freeTurns === 0) return new Promise((resolve) => this.#waiting.push(resolve));
    this.#freeTurns -= 1;
    return true;
  }

  /** After closing, it is also called for the jobs that got no turn; no job waits for one then. */
  endTurn(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#freeTurns += 1;
    else next(true);
  }

  /** Resolves when all claims and attempts have ended. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const refuse of this.#waiting.splice(0)) refuse(false);
    if (this.#busy > 0) await new Promise<void>((resolve) => (this.#onIdle = resolve));
  }
}
