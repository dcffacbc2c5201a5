/** The log of an engine as a source of changes. */
import { CodedError } from '@htkv/state';
import { HistoryCompacted, type ChangeReader, type KeyRange, type LogSignal } from '@htkv/storage';
import type { Change, ChangeSource } from '@htkv/store';

import type { WaitingStreams } from './waiting-streams.ts';

/** What the sources of an engine have in common. */
export interface SourceContext {
  readonly signal: LogSignal;
  readonly waiting: WaitingStreams;
  isOpen(): boolean;
}

export class LogSource<Item extends Change> implements ChangeSource<Item> {
  readonly #context: SourceContext;
  readonly #reader: ChangeReader;
  readonly #keys: KeyRange | undefined;
  /** Whether it waits in {@link WaitingStreams}, which then keeps its position. */
  #isWaiting = false;

  /** `keys` are those that `reader` returns; undefined if it returns others too. */
  constructor(context: SourceContext, reader: ChangeReader, keys: KeyRange | undefined) {
    this.#context = context;
    this.#reader = reader;
    this.#keys = keys;
  }

  read(): readonly Item[] {
    try {
      return this.#reader.read() as readonly Change[] as readonly Item[];
    } catch (error) {
      throw feedFailure(error);
    }
  }

  get position(): number {
    const { position } = this.#reader;
    return this.#isWaiting ? Math.max(position, this.#context.waiting.position) : position;
  }

  get isAtEnd(): boolean {
    return this.#reader.isAtEnd;
  }

  get isOpen(): boolean {
    return this.#context.isOpen();
  }

  get news(): number {
    return this.#context.signal.count;
  }

  listen(wake: () => void): () => void {
    const { signal, waiting } = this.#context;
    if (this.#keys === undefined) return signal.listen(wake);
    const stopWaiting = waiting.add(this.#reader, this.#keys, wake);
    this.#isWaiting = true;
    return () => {
      stopWaiting();
      this.#isWaiting = false;
    };
  }
}

/** Translates a failure of the log for the reader of a stream. */
export function feedFailure(error: unknown): unknown {
  if (!(error instanceof HistoryCompacted)) return error;
  const { since, oldest } = error;
  return new CodedError(
    'ENGINE_SEQUENCE_COMPACTED',
    `changes after sequence ${since} were asked for, and the log no longer has all of those up to ${oldest}: ` +
      `read the present state from a snapshot, and continue after its sequence`,
    { details: { since, oldest }, cause: error },
  );
}
