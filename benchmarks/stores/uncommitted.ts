/** The puts that a store has taken but does not show to gets yet, as an application has to keep them. */
import type { Data } from './store.ts';

export class Uncommitted {
  #newer = new Map<Data, Data>();
  #older: Map<Data, Data> | undefined;

  get(key: Data): Data | undefined {
    return this.#newer.get(key) ?? this.#older?.get(key);
  }

  set(key: Data, value: Data): void {
    this.#newer.set(key, value);
  }

  /** Forgets the puts so far when `commit` resolves. While an earlier commit is awaited, they are left for the next call. */
  forgetAfter(commit: Promise<unknown> | undefined): void {
    if (this.#older !== undefined || commit === undefined) return;
    this.#older = this.#newer;
    this.#newer = new Map();
    void commit.then(() => (this.#older = undefined));
  }
}
