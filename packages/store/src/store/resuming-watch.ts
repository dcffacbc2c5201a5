/**
 * A watch for background work, which has no caller to report a failure to. After a failure it resumes at its position. If that
 * fails too, it restarts at the present and reports the gap.
 */
import { errorCode } from '@htkv/state';

import type { Awaitable } from '../base/awaitable.ts';
import type { Position } from '../base/commit.ts';
import { backOff } from '../base/delays.ts';
import { realTime } from '../base/real-time.ts';
import type { KvStore, StoreWatch } from './kv-store.ts';
import type { Change, WatchOptions } from '../watch/change.ts';

type Watchable = Pick<KvStore, 'watch'>;

/** If either function throws, `onGap` is called again later. */
export interface WatchListener {
  readonly onChange: (change: Change<Position>) => Awaitable<unknown>;
  /** Changes may have been missed, so read the current state. Later changes are reported again. */
  readonly onGap: () => Awaitable<unknown>;
}

const RETRY_MS_MAX = 5000;

export class ResumingWatch {
  /** Resolves after {@link stop}, or when the store is closed. Never rejects. */
  readonly ended: Promise<void>;
  #stream: StoreWatch | undefined;
  #isStopped = false;
  #wake: (() => void) | undefined;

  constructor(store: Watchable, options: WatchOptions<Position>, listener: WatchListener) {
    this.ended = this.#run(store, options, listener);
  }

  stop(): void {
    this.#isStopped = true;
    this.#endStream();
    this.#wake?.();
  }

  async #run(store: Watchable, options: WatchOptions<Position>, listener: WatchListener): Promise<void> {
    let { since } = options;
    let hasGap = false;
    for (let failures = 0; !this.#isStopped; failures += 1) {
      try {
        const stream = (this.#stream = store.watch({ ...options, since }));
        if (hasGap) await listener.onGap();
        hasGap = false;
        for await (const change of stream) {
          // The position is already past this change, so it is lost if the listener throws.
          hasGap = true;
          await listener.onChange(change);
          [hasGap, failures] = [false, 0];
        }
        return;
      } catch (error) {
        if (this.#isStopped || errorCode(error)?.endsWith('_CLOSED') === true) return;
        // A remote watch has the position '' until it has started.
        const position = this.#stream?.position ?? since ?? '';
        hasGap ||= position === '' || (failures > 0 && position === since);
        since = hasGap ? undefined : position;
      } finally {
        this.#endStream();
      }
      // Neither the attempt to resume nor the first restart waits for a timer.
      await (failures > 1 ? this.#sleep(backOff(1, RETRY_MS_MAX, failures)) : Promise.resolve());
    }
  }

  #endStream(): void {
    this.#stream?.return().catch(() => undefined);
    this.#stream = undefined;
  }

  #sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      realTime.whenever(delayMs, resolve);
    });
  }
}
