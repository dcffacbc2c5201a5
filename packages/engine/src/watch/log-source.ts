/** The log of an engine as a source of changes. */
import { CodedError } from '@htkv/state';
import {
  HistoryCompacted,
  isShortage,
  type ChangeReader,
  type KeyRange,
  type LogFeed,
} from '@htkv/storage/internal';
import type { Change, ChangeSource } from '@htkv/store';

import type { OpenSource, OpenSources } from './open-sources.ts';
import type { WaitingStreams } from './waiting-streams.ts';

/** A source stops reading ahead once it has buffered this much. Each change counts with the size of its object. */
const AHEAD_BYTES_MAX = 1024 * 1024;
const CHANGE_BYTES = 256;

/** What the sources of an engine have in common. */
export interface SourceContext {
  readonly feed: LogFeed;
  readonly open: OpenSources;
  readonly waiting: WaitingStreams;
  isOpen(): boolean;
}

export class LogSource<Item extends Change> implements ChangeSource<Item>, OpenSource {
  readonly #context: SourceContext;
  readonly #reader: ChangeReader;
  readonly #keys: KeyRange | undefined;
  /** Whether it waits in {@link WaitingStreams}, which then keeps its position. */
  #isWaiting = false;
  /** Changes that were read ahead of compaction, and the position before them. */
  #ahead: { readonly after: number; readonly parts: (readonly Item[])[]; bytes: number } | undefined;
  /** The error of reading ahead, which follows those changes. */
  #failure: { readonly error: unknown } | undefined;
  #isAtEnd = false;
  /** Set once the source has caught up with the log. */
  #leave: (() => void) | undefined;
  readonly #stopHolding: (() => void) | undefined;

  /** `keys` are those that `reader` returns; undefined if it returns others too. */
  constructor(context: SourceContext, reader: ChangeReader, keys: KeyRange | undefined) {
    this.#context = context;
    this.#reader = reader;
    this.#keys = keys;
    this.#stopHolding = context.open.unread.add(this);
  }

  read(): readonly Item[] {
    const items = this.#read();
    if (!this.#isAtEnd) this.#context.open.unread.noteRead(this.#reader.position);
    return items;
  }

  #read(): readonly Item[] {
    const ahead = this.#ahead;
    this.#ahead = undefined;
    if (ahead !== undefined) return ahead.parts.flat();
    if (this.#failure !== undefined) throw this.#failure.error;
    const items = this.#readLog();
    this.#isAtEnd = this.#reader.isAtEnd;
    const { feed, open } = this.#context;
    if (this.#isAtEnd || this.#reader.position >= feed.durable) this.#leave ??= open.add(this);
    return items;
  }

  /** For a stream that must do something else before its first read: compaction waits for it as if it had caught up. */
  holdIfCurrent(): void {
    const { feed, open } = this.#context;
    if (this.#reader.position >= feed.durable) this.#leave ??= open.add(this);
  }

  readAhead(sequence: number): ReturnType<OpenSource['readAhead']> {
    const after = this.readerPosition;
    if (after >= sequence || this.#failure !== undefined) return 'done';
    const { waiting, feed } = this.#context;
    if (this.#isWaiting) return waiting.catchUp() ? 'reading' : 'done';
    // A source whose history is already gone is not waited for again.
    if ((this.#ahead?.bytes ?? 0) >= AHEAD_BYTES_MAX) return after < feed.bounds().oldest ? 'done' : 'full';
    this.#isAtEnd = false;
    try {
      const items = this.#readLog();
      if (items.length > 0) {
        const ahead = (this.#ahead ??= { after, parts: [], bytes: 0 });
        ahead.parts.push(items);
        for (const item of items) ahead.bytes += bytesOf(item);
      }
      return this.#reader.isAtEnd ? 'done' : 'reading';
    } catch (error) {
      if (isShortage(error)) return 'full';
      this.#failure = { error };
      return 'done';
    }
  }

  end(): void {
    this.#leave?.();
    this.#stopHolding?.();
  }

  #readLog(): readonly Item[] {
    try {
      return this.#reader.read() as readonly Change[] as readonly Item[];
    } catch (error) {
      throw feedFailure(error);
    }
  }

  get position(): number {
    return this.#ahead?.after ?? this.readerPosition;
  }

  get readerPosition(): number {
    const { position } = this.#reader;
    return this.#isWaiting ? Math.max(position, this.#context.waiting.position) : position;
  }

  get isAtEnd(): boolean {
    return this.#isAtEnd;
  }

  get isOpen(): boolean {
    return this.#context.isOpen();
  }

  get news(): number {
    return this.#context.feed.signal.count;
  }

  listen(wake: () => void): () => void {
    const { feed, waiting } = this.#context;
    if (this.#keys === undefined) return feed.signal.listen(wake);
    const stopWaiting = waiting.add(this.#reader, this.#keys, wake);
    this.#isWaiting = true;
    return () => {
      stopWaiting();
      this.#isWaiting = false;
    };
  }
}

function bytesOf({ key, value }: Pick<Change, 'key'> & { readonly value?: Uint8Array | undefined }): number {
  return CHANGE_BYTES + key.length + (value?.length ?? 0);
}

/** Translates a failure of the log for the reader of a stream. */
export function feedFailure(error: unknown): unknown {
  if (!(error instanceof HistoryCompacted)) return error;
  const { since, oldest } = error;
  return new CodedError(
    'ENGINE_SEQUENCE_COMPACTED',
    `cannot read the changes after sequence ${since}, ` +
      `because the log has been compacted up to sequence ${oldest}; ` +
      'read the current state from a snapshot, and resume from its sequence',
    { details: { since, oldest }, cause: error },
  );
}
