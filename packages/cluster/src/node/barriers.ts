/**
 * Linearizable reads. A barrier is a record that changes nothing: once the replica has applied it, the
 * replica has every write that was acknowledged before it was sent. One barrier is under way at a time, and
 * all reads that arrive meanwhile share the next.
 */
import { clusterFailure } from '../base/failure.ts';
import type { Tasks } from './tasks.ts';

export class Barriers {
  readonly #append: (deadline: number) => Promise<number>;
  readonly #tasks: Tasks;
  /** Settles when no barrier is under way. */
  #last: Promise<unknown> = Promise.resolve();
  /** The next barrier, which has not been sent yet. */
  #next: Promise<number> | undefined;

  /** `append` sends one barrier, and resolves with its index once the replica has applied it. */
  constructor(append: (deadline: number) => Promise<number>, tasks: Tasks) {
    this.#append = append;
    this.#tasks = tasks;
  }

  /** Resolves with the index of a barrier that was sent after the call. Rejects with `CLUSTER_UNAVAILABLE`, or if the node stops. */
  async pass(deadline: number): Promise<number> {
    for (;;) {
      try {
        return await (this.#next ??= this.#sendNext(deadline));
      } catch (cause) {
        this.#tasks.throwIfStopped();
        // A shared barrier fails at the deadline of its first caller.
        if (this.#tasks.now() >= deadline) throw clusterFailure('CLUSTER_UNAVAILABLE', cause);
      }
    }
  }

  async #sendNext(deadline: number): Promise<number> {
    await this.#last;
    await this.#tasks.nextTurn();
    this.#next = undefined;
    const passed = this.#append(deadline);
    this.#last = passed.catch(() => {});
    return passed;
  }
}
