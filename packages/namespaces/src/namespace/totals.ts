/**
 * Counts the keys of a namespace and the bytes of their values. Capacity for new keys is reserved before they
 * are written, so concurrent writers cannot exceed a limit together.
 */
import type { Commit, CommitOptions, KvStore, SingleInput } from '@htkv/engine';

import type { ValueSizes } from './value-sizes.ts';

export interface NamespaceStats {
  readonly keyCount: number;
  /** Bytes of all values. */
  readonly totalSize: number;
}

export class Totals {
  readonly #store: Pick<KvStore, 'commit'>;
  readonly #sizes: ValueSizes;
  /** The totals; undefined until the keys were counted. */
  #stats: NamespaceStats | undefined;
  /** The number of keys; while `#stats` is undefined, an upper bound on it. */
  #keysMax: number;
  #counting: Promise<void> | undefined;
  #writers = 0;
  #taken = 0;
  /** Commits under way that delete keys. */
  #deleting = 0;
  /** Resolves when a writer has ended. */
  #ended = Promise.withResolvers<void>();

  /** The entries of `store` are counted at the first use, unless there are `stats`. */
  constructor(store: Pick<KvStore, 'commit'>, sizes: ValueSizes, stats?: NamespaceStats) {
    this.#store = store;
    this.#sizes = sizes;
    this.#stats = stats;
    this.#keysMax = stats?.keyCount ?? 0;
  }

  async read(): Promise<NamespaceStats> {
    while (this.#stats === undefined) await this.#known();
    return this.#stats;
  }

  /** The number of keys, once the writes under way cannot take it beyond `maxKeys`. Requires that later ones keep that limit. */
  async keyCountUnder(maxKeys: number): Promise<number> {
    for (;;) {
      const { keyCount } = await this.read();
      const isCurrent = this.#stats?.keyCount === keyCount;
      if (isCurrent && (this.#taken === 0 || keyCount + this.#taken <= maxKeys)) return keyCount;
      if (isCurrent) await this.#ended.promise;
    }
  }

  /** The totals once no write is under way; undefined if the keys would have to be counted. */
  async final(): Promise<NamespaceStats | undefined> {
    while (this.#writers > 0) await this.#ended.promise;
    return this.#stats;
  }

  /** Every write begins with this, so that nothing changes while the keys are counted. */
  async begin(): Promise<void> {
    while (this.#stats === undefined) await this.#known();
    this.#writers += 1;
  }

  /** Ends a write, and releases the capacity `taken` that it had reserved. */
  end(taken: number): void {
    this.#writers -= 1;
    this.giveBack(taken);
  }

  /** Releases capacity that {@link take} has reserved. */
  giveBack(taken: number): void {
    this.#taken -= taken;
    const { resolve } = this.#ended;
    this.#ended = Promise.withResolvers<void>();
    resolve();
  }

  /**
   * Reserves capacity for `count` new keys, or for as many as fit, and returns their number. While other
   * writers hold reservations that they may not need, or may be deleting keys, it returns a promise instead,
   * after which the caller tries again.
   */
  take(count: number, maxKeys: number): number | Promise<void> {
    const available = maxKeys === 0 ? count : Math.max(0, maxKeys - this.#keysMax - this.#taken);
    if (available < count && (this.#taken > 0 || this.#deleting > 0)) return this.#ended.promise;
    const taken = Math.min(count, available);
    this.#taken += taken;
    return taken;
  }

  /** Commits and, if the commit is applied, adds the keys and bytes that `added` returns to the totals. */
  async commit(
    commands: readonly SingleInput[],
    options: CommitOptions,
    added: (commit: Commit) => readonly [keys: number, bytes: number],
  ): Promise<Commit> {
    const deleting = Number(commands.some(({ type }) => type === 'delete'));
    this.#deleting += deleting;
    try {
      const commit = await this.#store.commit(commands, options);
      if (commit.applied) this.#add(...added(commit));
      return commit;
    } catch (error) {
      // The commit may have been written or not, so the keys are counted again before the next write begins.
      this.#keysMax += commands.filter(({ type }) => type === 'set').length;
      this.#stats = undefined;
      throw error;
    } finally {
      this.#deleting -= deleting;
    }
  }

  #add(keys: number, bytes: number): void {
    this.#keysMax += keys;
    if (this.#stats === undefined) return;
    const { keyCount, totalSize } = this.#stats;
    this.#stats = { keyCount: keyCount + keys, totalSize: totalSize + bytes };
  }

  #known(): Promise<void> {
    this.#counting ??= this.#countAgain().finally(() => (this.#counting = undefined));
    return this.#counting;
  }

  async #countAgain(): Promise<void> {
    while (this.#writers > 0) await this.#ended.promise;
    let [keyCount, totalSize] = [0, 0];
    for await (const value of this.#sizes.values()) {
      keyCount += 1;
      totalSize += value.length;
    }
    this.#stats = { keyCount, totalSize };
    this.#keysMax = keyCount;
  }
}
