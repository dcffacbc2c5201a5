/** The puts that a store has taken but does not show to gets yet, as an application has to keep them. */
import type { Access, Data } from './store.ts';

export class Uncommitted {
  #isNeeded = false;
  #newer = new Map<Data, Data>();
  #older: Map<Data, Data> | undefined;

  /** Call it when all puts are committed. They are kept only for workloads that need it. */
  reset(access: Access): void {
    this.#isNeeded = access === 'mostlyGets' || access === 'getsAndPuts';
    this.#newer.clear();
  }

  get(key: Data): Data | undefined {
    if (this.#newer.size === 0 && this.#older === undefined) return undefined;
    return this.#newer.get(key) ?? this.#older?.get(key);
  }

  set(key: Data, value: Data): void {
    if (this.#isNeeded) this.#newer.set(key, value);
  }

  /** Forgets the puts so far when `commit` resolves. While an earlier commit is awaited, they are left for the next call. */
  forgetAfter(commit: Promise<unknown> | undefined): void {
    if (this.#newer.size === 0 || this.#older !== undefined || commit === undefined) return;
    this.#older = this.#newer;
    this.#newer = new Map();
    void commit.then(() => (this.#older = undefined));
  }
}
