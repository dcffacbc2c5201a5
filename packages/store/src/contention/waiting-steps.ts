/** The steps of one attempt that wait for its turn. Each runs once, in the order in which they were added. */
import type { Awaitable } from '../base/awaitable.ts';

export class WaitingSteps {
  readonly #steps: (() => unknown)[] = [];
  /** The first step that has not run early, and the first whose turn has not come. */
  #nextEarly = 0;
  #next = 0;

  add<Result>(step: () => Awaitable<Result>, turn: Promise<void>): Promise<Result> {
    this.#steps.push(step);
    return turn.then(this.#runNext) as Promise<Result>;
  }

  /** Runs the steps now. Their promises still settle at the turn. */
  runEarly(): void {
    const steps = this.#steps;
    while (this.#nextEarly < steps.length) {
      const at = this.#nextEarly++;
      const outcome = new Promise((resolve) => resolve(steps[at]!()));
      outcome.catch(doNothing);
      steps[at] = () => outcome;
    }
  }

  /** Lets go of the step, since V8 may have allocated the array in its old generation. */
  readonly #runNext = (): unknown => {
    const step = this.#steps[this.#next]!;
    this.#steps[this.#next++] = doNothing;
    return step();
  };
}

function doNothing(): void {}
