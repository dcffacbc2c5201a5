/** The log as a feed of changes: readers, and a signal for those that have reached its end. */
import { Buffer } from 'node:buffer';

import { assert } from '@htkv/base';

import { originOf } from '../base/origin.ts';
import { imageOf } from '../format/page-walk.ts';
import type { IndexContext } from '../index/index-context.ts';
import { appliedSequenceIn } from '../log/store-progress.ts';
import type { LogSignal } from '../threads/log-signal.ts';
import { Field } from '../threads/store-fields.ts';
import { ChangeReader, type ChangeQuery } from './change-reader.ts';
import type { FeedContext } from './log-cursor.ts';

/** The range of the commit order that the log covers. */
export interface FeedBounds {
  /** The log has every write after this sequence. */
  readonly oldest: number;
  /** The last durable write. */
  readonly durable: number;
  /** The last applied write. */
  readonly last: number;
}

export class LogFeed {
  readonly #context: IndexContext;

  #readerContext: FeedContext | undefined;

  constructor(context: IndexContext) {
    this.#context = context;
  }

  get signal(): LogSignal {
    return this.#context.signal;
  }

  /** The sequence of the last durable write. Takes no lock. */
  get durable(): number {
    return this.#context.control.peek(Field.durableSequence);
  }

  /** The current bounds of the log. Takes no lock. */
  bounds(): FeedBounds {
    const fields = this.#context.control.copy();
    return {
      oldest: fields[Field.compactedSequence]!,
      durable: fields[Field.durableSequence]!,
      last: appliedSequenceIn(fields),
    };
  }

  /**
   * Opens a reader for the changes after `query.since`, which defaults to the last write and must not be
   * later than it. Sequence 0 precedes the first write, wherever the store has begun. Throws `STORAGE_BUSY`.
   */
  open(query: ChangeQuery): ChangeReader {
    return this.#context.session.run(() => {
      const { control, identity } = this.#context;
      const lastSequence = control.get(Field.lastSequence);
      assert((query.since ?? 0) <= lastSequence, 'a reader begins at a sequence that was reached');
      const oldest = control.get(Field.compactedSequence);
      const isAtOrigin = query.since === 0 && oldest === originOf(identity.storeId);
      return new ChangeReader(this.#shared(), isAtOrigin ? { ...query, since: oldest } : query);
    });
  }

  /** All readers of the thread share one buffer, since none of them uses it beyond a call. */
  #shared(): FeedContext {
    if (this.#readerContext !== undefined) return this.#readerContext;
    // Zeroing would make all of it resident, although the watch of a quiet store uses little.
    const { buffer } = Buffer.allocUnsafeSlow(this.#context.ring.pageBytes);
    return (this.#readerContext = { ...this.#context, image: imageOf(new Uint8Array(buffer)) });
  }
}
