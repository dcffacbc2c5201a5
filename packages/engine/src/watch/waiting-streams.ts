/**
 * Streams that have reached the end of the log and want changes of certain keys. New log is read once for all
 * of them, and only the streams with a matching key are woken: a commit costs the same however many streams
 * wait for other keys.
 */
import { keyText } from '@htkv/state/internal';
import type { ChangeQuery, ChangeReader, KeyRange, LogFeed } from '@htkv/storage/internal';
import { isInside } from '@htkv/store/internal';

import type { Environment } from '../base/environment.ts';
import type { UnreadHistory } from './unread-history.ts';

interface WaitingStream {
  readonly keys: KeyRange;
  readonly wake: () => void;
}

export class WaitingStreams {
  readonly #feed: LogFeed;
  readonly #soon: Environment['soon'];
  readonly #isOpen: () => boolean;
  readonly #space: ChangeQuery['space'];
  readonly #unread: UnreadHistory;
  /** Streams that want a single key, by that key; `#ofRanges` has all others. */
  readonly #ofKeys = new Map<string, Set<WaitingStream>>();
  readonly #ofRanges = new Set<WaitingStream>();
  #count = 0;
  /** The shared reader. Invariant: no change before its position concerns a waiting stream. */
  #reader: ChangeReader | undefined;
  #isReading = false;
  /** The counter of the signal when the shared reader last reached the end. */
  #readUpTo: number | undefined;
  #stopListening: (() => void) | undefined;

  /**
   * `isOpen` returns false once the engine is closed, by this thread or by the one that opened the store.
   * `space` selects user keys or system keys.
   */
  constructor(
    feed: LogFeed,
    soon: Environment['soon'],
    isOpen: () => boolean,
    space: ChangeQuery['space'],
    unread: UnreadHistory,
  ) {
    this.#unread = unread;
    this.#space = space;
    this.#feed = feed;
    this.#soon = soon;
    this.#isOpen = isOpen;
  }

  /** Whether the shared reader may be behind the durable changes. Starts it if so, in case its notification is still under way. */
  catchUp(): boolean {
    if (this.#readUpTo === this.#feed.signal.count) return false;
    if (!this.#isReading) void this.#read();
    return true;
  }

  /** No change up to this sequence concerns a waiting stream. */
  get position(): number {
    return this.#reader?.place.position ?? 0;
  }

  /**
   * Calls `wake` when there may be a change of `keys` after the position of `reader`, which is at the end of
   * the log. The returned function ends the wait, and moves `reader` past the changes that do not concern it.
   */
  add(reader: ChangeReader, keys: KeyRange, wake: () => void): () => void {
    const stream: WaitingStream = { keys, wake };
    const shared = this.#readerFrom(reader);
    const streams = this.#streamsOf(keys);
    streams.add(stream);
    this.#count += 1;
    return () => {
      streams.delete(stream);
      if (streams.size === 0 && streams !== this.#ofRanges) this.#ofKeys.delete(keyText(keys.lower!));
      this.#count -= 1;
      if (this.#count === 0) this.#stopListening?.();
      reader.moveForward(shared.place);
    };
  }

  #readerFrom(reader: ChangeReader): ChangeReader {
    const shared = (this.#reader ??= this.#feed.open({
      since: 0,
      keys: undefined,
      space: this.#space,
      wants: (key) => this.#wakeThoseOf(key),
      marksBatches: false,
    }));
    if (this.#count > 0) return shared;
    shared.moveForward(reader.place);
    this.#stopListening = this.#feed.signal.listen(() => void this.#read());
    return shared;
  }

  #streamsOf({ lower, upper }: KeyRange): Set<WaitingStream> {
    if (lower === undefined || lower !== upper) return this.#ofRanges;
    const name = keyText(lower);
    const streams = this.#ofKeys.get(name) ?? new Set();
    this.#ofKeys.set(name, streams);
    return streams;
  }

  /** Reads the new log. It is called in the middle of a commit, so it lets that end first. */
  async #read(): Promise<void> {
    await Promise.resolve();
    if (!this.#isOpen()) return this.#wakeAll();
    if (this.#isReading) return;
    this.#isReading = true;
    const { signal } = this.#feed;
    try {
      // Two turns of the event loop later, the next writes of callers that waited for the commit are being synced.
      await new Promise<void>(this.#soon);
      await new Promise<void>(this.#soon);
      while (this.#count > 0) {
        if (!this.#isOpen()) return this.#wakeAll();
        const seen = signal.count;
        this.#reader!.read();
        if (this.#reader!.isAtEnd) {
          if (signal.count === seen) return void (this.#readUpTo = seen);
        } else if (!this.#unread.isBehind(this.position)) await new Promise<void>(this.#soon);
      }
    } catch {
      // Each stream meets the failure itself, after the changes before it.
      this.#wakeAll();
      this.#reader = undefined;
    } finally {
      this.#isReading = false;
    }
  }

  /** Used as the filter of the shared reader: it wakes the streams that want `key`, and skips the change itself. */
  #wakeThoseOf(key: Uint8Array): boolean {
    if (this.#ofKeys.size > 0) for (const { wake } of this.#ofKeys.get(keyText(key)) ?? []) wake();
    for (const { keys, wake } of this.#ofRanges) if (isInside(key, keys)) wake();
    return false;
  }

  #wakeAll(): void {
    for (const streams of [this.#ofRanges, ...this.#ofKeys.values()]) for (const { wake } of streams) wake();
  }
}
