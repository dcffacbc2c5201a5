/**
 * Best-effort writes, such as the time of the last login or the last use of a key. A full disk must not turn
 * a right password into a failure, so their errors only go to the `onNoteFailure` option.
 */
export class BestEffortWrites {
  readonly #onFailure: (error: unknown) => void;
  readonly #pending = new Set<Promise<void>>();

  constructor(onFailure: (error: unknown) => void) {
    this.#onFailure = onFailure;
  }

  /** Runs the write and resolves with whether it succeeded. Its error goes to `onFailure`. */
  async attempt(write: () => Promise<unknown>): Promise<boolean> {
    try {
      await write();
      return true;
    } catch (error) {
      this.#onFailure(error);
      return false;
    }
  }

  /** Starts `work` in the background; {@link settled} waits for it. Its error goes to `onFailure`. */
  begin(work: () => Promise<void>): void {
    const pending = work().catch(this.#onFailure);
    this.#pending.add(pending);
    void pending.then(() => this.#pending.delete(pending));
  }

  /** Resolves when all writes begun by {@link begin} have ended. */
  async settled(): Promise<void> {
    while (this.#pending.size > 0) await Promise.all(this.#pending);
  }
}
