/** Writes that take several calls of a store, such as a read and a commit. Closing the store must not interrupt them. */

export class PendingCalls {
  readonly #calls = new Set<Promise<unknown>>();

  get isEmpty(): boolean {
    return this.#calls.size === 0;
  }

  /** Returns a new promise, so that a rejection that the caller ignores is still reported. */
  add<Result>(call: Promise<Result>): Promise<Result> {
    this.#calls.add(call);
    return call.then(
      (result) => {
        this.#calls.delete(call);
        return result;
      },
      (error: unknown) => {
        this.#calls.delete(call);
        throw error;
      },
    );
  }

  /** Waits for the calls that were added so far. Never rejects. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#calls);
  }
}

/** Makes `close()` wait for `write`, if the store has `pendingWrites`. */
export function finishBeforeClose<Result>(store: object, write: Promise<Result>): Promise<Result> {
  return (store as { readonly pendingWrites?: PendingCalls }).pendingWrites?.add(write) ?? write;
}
