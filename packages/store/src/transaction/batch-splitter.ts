/** Fits the library's own batches to a store. Limits differ by store and configuration, so they are learned from refusals. */
import { errorCode, type ApplyOutcome } from '@htkv/state';

import { wait, type Awaitable, type Steps } from '../base/awaitable.ts';

/** A server reports too many commands as an invalid request. */
const SIZE_CODES: ReadonlySet<string | undefined> = new Set([
  'CLUSTER_COMMIT_TOO_LARGE',
  'SERVER_BODY_TOO_LARGE',
  'SERVER_REQUEST_INVALID',
  'STORAGE_BATCH_TOO_LARGE',
]);

/** Whether nothing was written, and a smaller commit may succeed. */
export function mayBeTooLarge(error: unknown): boolean {
  return SIZE_CODES.has(errorCode(error));
}

export class BatchSplitter {
  #commandsMax = Number.POSITIVE_INFINITY;

  /** Submits independent commands in as many commits as the store requires. */
  *submit<Command>(
    commands: readonly Command[],
    commit: (part: readonly Command[]) => Awaitable<readonly ApplyOutcome[]>,
  ): Steps<ApplyOutcome[]> {
    const outcomes: ApplyOutcome[] = [];
    for (let start = 0; start < commands.length;) {
      const part = commands.slice(start, start + this.#commandsMax);
      try {
        outcomes.push(...(yield* wait(commit(part))));
        start += part.length;
      } catch (error) {
        if (part.length === 1 || !mayBeTooLarge(error)) throw error;
        this.#commandsMax = Math.ceil(part.length / 2);
      }
    }
    return outcomes;
  }
}
