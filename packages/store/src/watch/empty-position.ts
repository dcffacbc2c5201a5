/**
 * What `since: ''` means for a store in another process, whose watches have the position `''` until they have started. The string
 * does not identify a watch, so it stands for the start of the oldest one that has reported it: resuming there may repeat changes,
 * but skips none. This requires that the store's reads and writes wait for starting watches.
 */
import { ArgumentTypeError } from '@htkv/state/internal';

import type { Position } from '../base/commit.ts';

/** Resolves with the position at which a watch has started; with `undefined` if that will never be known. */
export type WatchStart = Promise<Position | undefined>;

export class EmptyPosition {
  #watchCount = 0;
  #oldest: { readonly index: number; readonly start: WatchStart } | undefined;

  /** Registers a new watch. It must call the returned function whenever it reports `''`. */
  register(start: WatchStart): () => void {
    const index = (this.#watchCount += 1);
    return () => {
      if (this.#oldest === undefined || index < this.#oldest.index) this.#oldest = { index, start };
    };
  }

  standsFor(start: WatchStart): boolean {
    return this.#oldest?.start === start;
  }

  /** The position to resume at. Rejects with a `TypeError` if it is unknown. */
  async resolve(): Promise<Position> {
    const position = await this.#oldest?.start;
    if (position !== undefined) return position;
    throw new ArgumentTypeError(
      "since is '', the position of a watch that had not started, and its start is unknown here; " +
        'omit since and read the current state again, and await a read before saving watch.position',
    );
  }
}
