/**
 * The writes of one transaction that have had to wait. They take effect one after the other, so that each sees those before it.
 * Where a read takes a request, they fetch what they will need together, and the transaction keeps it for them.
 */
import type { Awaitable } from '@htkv/store';
import { ByKey } from '@htkv/store/internal';

/** The whole keys of documents. */
export type WrittenKeys = ByKey<{ readonly key: Uint8Array }>;

/** One call that writes in a transaction. Only `run` writes or reports a failure. */
export interface Step<Result> {
  run(): Awaitable<Result>;
  /** Starts the reads that follow from the arguments of the call. */
  readAhead?(): void;
  /**
   * Starts the reads that follow from the program's callback, unless an earlier step changes its input. Adds its own document to
   * `written`. Returns false if later steps have to wait for this one, as they do without this method.
   */
  prepare?(written: WrittenKeys): boolean;
}

export class StepQueue {
  /** False if reading ahead would save nothing. */
  readonly readsAhead: boolean;
  #last: Promise<unknown> = Promise.resolve();
  /** The unfinished steps, in order. */
  readonly #waiting = new Set<Step<unknown>>();

  constructor(readsAhead: boolean) {
    this.readsAhead = readsAhead;
  }

  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  /** Runs `step` when all that were added have ended. */
  after<Result>(step: Step<Result>): Promise<Result> {
    const run = (): Awaitable<Result> => step.run();
    return this.#last.then(run, run);
  }

  add(step: Step<unknown>, done: Promise<unknown>): void {
    const waiting = this.#waiting;
    this.#last = done;
    const remove = (): boolean => waiting.delete(step);
    waiting.add(step);
    void done.then(remove, remove);
    if (this.readsAhead) step.readAhead?.();
  }

  /** Call it when the running step has started a read, so that the others can share its request. */
  prepare(): void {
    if (!this.readsAhead) return;
    const written: WrittenKeys = new ByKey();
    for (const step of this.#waiting) if (step.prepare?.(written) !== true) return;
  }
}
