/** Fits the library's own batches to a store. Limits differ by store and configuration, so they are learned from refusals. */
import { errorCode, type ApplyOutcome, type CodedError } from '@htkv/state';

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
  const code = errorCode(error);
  // A proxy's refusal has no code of its own.
  return code === 'CLIENT_NO_STORE' ? (error as CodedError).details['status'] === 413 : SIZE_CODES.has(code);
}

/** After so many commits in a row, it tries larger ones again, because one large command may have caused the refusal. */
const COMMITS_BEFORE_GROWTH = 16;

export class BatchSplitter {
  readonly #most: number;
  #commandsMax: number;
  #commitsInRow = 0;

  /** Its first commits have up to `first` commands, and later ones up to `most`. */
  constructor(first: number = Infinity, most: number = Infinity) {
    this.#commandsMax = first;
    this.#most = most;
  }

  /** Submits independent commands in as many commits as the store requires. */
  *submit<Command>(
    commands: readonly Command[],
    commit: (part: readonly Command[]) => Awaitable<readonly ApplyOutcome[]>,
    mayFitIfSmaller: (error: unknown) => boolean = mayBeTooLarge,
  ): Steps<ApplyOutcome[]> {
    const outcomes: ApplyOutcome[] = [];
    for (let start = 0; start < commands.length;) {
      const part = commands.slice(start, start + this.#commandsMax);
      try {
        outcomes.push(...(yield* wait(commit(part))));
        start += part.length;
        if ((this.#commitsInRow += 1) % COMMITS_BEFORE_GROWTH === 0)
          this.#commandsMax = Math.min(2 * this.#commandsMax, this.#most);
      } catch (error) {
        if (part.length === 1 || !mayFitIfSmaller(error)) throw error;
        this.#commandsMax = Math.ceil(part.length / 2);
        this.#commitsInRow = 0;
      }
    }
    return outcomes;
  }
}
