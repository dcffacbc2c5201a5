/** Sets the time of a store back, after a clock that was ahead has moved it into the future. */
import { CodedError } from '@htkv/base';

import { restampTombstones } from '../compaction/future-tombstones.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import type { StoreParts } from '../store-parts.ts';
import { Field } from '../threads/store-fields.ts';
import type { LockedWrites } from './locked-writes.ts';

/** What it needs of the store. */
interface TimedStore {
  readonly writing: LockedWrites;
  withLock<Result>(step: () => Result): Result;
  commit(durable: boolean): void;
}

export class StoreTime {
  readonly #parts: StoreParts;
  readonly #store: TimedStore;
  readonly #log: HybridLog;
  readonly #settle: (error: unknown) => Error;

  /** `settle` handles a failure to publish a manifest, and returns the error to throw. */
  constructor(parts: StoreParts, store: TimedStore, log: HybridLog, settle: (error: unknown) => Error) {
    this.#parts = parts;
    this.#store = store;
    this.#log = log;
    this.#settle = settle;
  }

  /** A number that changes with each reset. The caller has to forget the times that it has read under another one. */
  readResets(): number {
    return this.#parts.clock.readResets();
  }

  /**
   * Sets the time to `now`, durably: recovery takes it from the newest manifest alone, never from a record or a checkpoint.
   * Throws `STORAGE_NOT_OPENER`, and what committing throws.
   */
  reset(now: number): void {
    const { leave, clock, catalog, control } = this.#parts;
    if (leave !== undefined) {
      throw new CodedError('STORAGE_NOT_OPENER', 'the clock is reset by the thread that opened the store');
    }
    this.#store.withLock(() => {
      this.#store.commit(true);
      clock.reset(now);
      try {
        catalog.publish(control.block.get(Field.isClean) === 1);
      } catch (error) {
        throw this.#settle(error);
      }
    });
  }

  /** Returns a function that does a step of {@link restampTombstones}, and returns true after the last one. */
  beginRestamping(): () => boolean {
    const store = this.#store;
    const steps = restampTombstones(this.#parts, {
      control: this.#parts.control.block,
      log: this.#log,
      writer: store.writing.writer,
      append: (step) => store.writing.run(step),
      commit: () => store.commit(false),
    });
    return () => store.withLock(() => steps.next().done === true);
  }
}
