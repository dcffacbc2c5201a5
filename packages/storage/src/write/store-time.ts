/** Sets the time of a store back, after a clock that was ahead has moved it into the future. */
import { CodedError } from '@htkv/base';

import { restampTombstones } from '../compaction/future-tombstones.ts';
import type { LogContext } from '../log/log-context.ts';

export class StoreTime {
  readonly #context: LogContext;

  constructor(context: LogContext) {
    this.#context = context;
  }

  /** A number that changes with each reset. The caller has to forget the times that it has read under another one. */
  readResets(): number {
    return this.#context.clock.readResets();
  }

  /**
   * Sets the time to `now`, durably: recovery takes it from the newest manifest alone, never from a record or a checkpoint.
   * Throws `STORAGE_NOT_OPENER`, and what committing throws.
   */
  reset(now: number): void {
    const { isAttached, clock, catalog, guard, session } = this.#context;
    if (isAttached) {
      throw new CodedError('STORAGE_NOT_OPENER', 'the clock is reset by the thread that opened the store');
    }
    session.run(() => {
      guard.commit(true);
      clock.reset(now);
      guard.attempt(() => catalog.publish(guard.isClean));
    });
  }

  /** Returns a function that does a step of {@link restampTombstones}, and returns true after the last one. */
  beginRestamping(): () => boolean {
    const steps = restampTombstones(this.#context);
    return () => this.#context.session.run(() => steps.next().done === true);
  }
}
