/** The log as a feed of changes: readers, and a signal for those that have reached its end. */
import { assert } from '@htkv/base';

import { Field } from '../threads/store-fields.ts';
import type { StoreParts } from '../store-parts.ts';
import { appliedSequenceIn } from '../log/store-progress.ts';
import { ChangeReader, type ChangeQuery, type ReaderParts } from './change-reader.ts';
import type { LogSignal } from '../threads/log-signal.ts';

/** The range of the commit order that the log covers. */
export interface FeedBounds {
  /** The log has every write behind this place. */
  readonly oldest: number;
  /** The last durable write. */
  readonly durable: number;
  /** The last applied write. */
  readonly last: number;
}

export class LogFeed {
  readonly #parts: StoreParts;
  readonly #withLock: <Result>(step: () => Result) => Result;
  #readerParts: ReaderParts | undefined;

  constructor(parts: StoreParts, withLock: <Result>(step: () => Result) => Result) {
    this.#parts = parts;
    this.#withLock = withLock;
  }

  get signal(): LogSignal {
    return this.#parts.signal;
  }

  /** The last durable write. Takes no lock. */
  get durable(): number {
    return this.#parts.control.block.peek(Field.durableSequence);
  }

  /** Takes no lock. */
  bounds(): FeedBounds {
    const fields = this.#parts.control.block.copy();
    return {
      oldest: fields[Field.compactedSequence]!,
      durable: fields[Field.durableSequence]!,
      last: appliedSequenceIn(fields),
    };
  }

  /**
   * A reader for everything behind `query.since`, which must not be in the future, or behind the last write.
   * Throws `STORAGE_BUSY`.
   */
  open(query: ChangeQuery): ChangeReader {
    return this.#withLock(() => {
      const lastSequence = this.#parts.control.block.get(Field.lastSequence);
      assert((query.since ?? 0) <= lastSequence, 'a reader begins at a place that was reached');
      return new ChangeReader(this.#shared(), query);
    });
  }

  /** All readers of the thread share one buffer, since none of them uses it beyond a call. */
  #shared(): ReaderParts {
    const { ring, segments, control, values, index } = this.#parts;
    if (this.#readerParts === undefined) {
      const image = new Uint8Array(ring.pageBytes);
      const view = new DataView(image.buffer);
      this.#readerParts = { ring, segments, control, values, index, image, view, withLock: this.#withLock };
    }
    return this.#readerParts;
  }
}
