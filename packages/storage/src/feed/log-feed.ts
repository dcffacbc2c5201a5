/** The log as a feed of changes: readers, and a signal for those that have reached its end. */
import { Buffer } from 'node:buffer';

import { assert } from '@htkv/base';

import { originOf } from '../base/origin.ts';
import { SegmentState } from '../format/manifest.ts';
import { imageOf, PageWalk } from '../format/page-walk.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import type { IndexContext } from '../index/index-context.ts';
import type { KeyRange } from '../index/ordered/key-tree/key-range.ts';
import { pieces } from '../log/group-writer.ts';
import { appliedSequenceIn } from '../log/store-progress.ts';
import type { LogSignal } from '../threads/log-signal.ts';
import { Field } from '../threads/store-fields.ts';
import { ChangeReader, type ChangeQuery } from './change-reader.ts';
import type { FeedContext } from './log-cursor.ts';
import { isKeyInside } from './stored-change.ts';

/** A search of so much of the log takes some microseconds. */
const SEARCHED_BYTES_MAX = 64 * 1024;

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

  /** Whether a write of these keys may be among those that are not durable. It is true if those are many. Throws `STORAGE_BUSY`. */
  hasUndurable(keys: KeyRange): boolean {
    return this.#context.session.run(() => {
      const { segments, ring, control } = this.#context;
      const { last } = segments;
      if (last?.state !== SegmentState.active || segments.unsynced !== undefined) return true;
      const [start, end] = [Math.max(last.durableBytes, SEGMENT_HEADER_BYTES), control.get(Field.tail)];
      if (end - start > SEARCHED_BYTES_MAX) return true;
      for (const { offset, bytes } of pieces(ring.pageBytes, start, end)) {
        const at = ring.findOffset(last.slot, offset);
        if (at < 0) return true;
        const walk = new PageWalk(ring.view, at, at + bytes);
        while (walk.nextRecord()) if (isKeyInside(ring, walk.at >>> 2, keys)) return true;
        if (!walk.isComplete) return true;
      }
      return false;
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
