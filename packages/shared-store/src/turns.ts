/**
 * Fairness on a contended key. The owner reads and commits in one turn of its event loop, and a guest needs two round trips, so the
 * guest would lose every time. When it reads a key again after a conflict, other processes' reads of that key wait for its commit.
 * Versions keep the writes correct with or without that.
 */
import { Buffer } from 'node:buffer';

import type { BytesLike } from '@htkv/store';

/** The longest that one process delays the others. */
const TURN_MS = 50;

interface Turn {
  readonly holder: object;
  readonly end: () => void;
  readonly ended: Promise<void>;
}

/** The running turns of an engine, by key. */
export type AllTurns = Map<string, Turn>;

/** The turns of one process. */
export class Turns {
  readonly #all: AllTurns;
  /** The keys of its last commit that has lost to another write. */
  #lost = new Set<string>();

  constructor(all: AllTurns) {
    this.#all = all;
  }

  /** Whether there is no contention, and so nothing to wait for. */
  get isIdle(): boolean {
    return this.#all.size === 0 && this.#lost.size === 0;
  }

  async beforeRead(key: BytesLike): Promise<void> {
    const name = nameOf(key);
    for (let turn; (turn = this.#all.get(name)) !== undefined && turn.holder !== this;) await turn.ended;
    if (!this.#lost.delete(name) || this.#all.has(name)) return;
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const end = (): void => {
      clearTimeout(timer);
      this.#all.delete(name);
      resolve();
    };
    const timer = setTimeout(end, TURN_MS);
    this.#all.set(name, { holder: this, end, ended });
  }

  /** Ends the turns on the keys of a commit that was just decided. */
  afterCommit(keys: readonly { readonly key: BytesLike }[]): void {
    for (const { key } of this.#all.size === 0 ? [] : keys) {
      const turn = this.#all.get(nameOf(key));
      if (turn?.holder === this) turn.end();
    }
  }

  afterConflict(keys: readonly { readonly key: BytesLike }[]): void {
    this.#lost = new Set(keys.map(({ key }) => nameOf(key)));
  }
}

function nameOf(key: BytesLike): string {
  return Buffer.from(key).toString('latin1');
}
