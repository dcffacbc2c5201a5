/**
 * The sources of this thread that have caught up with the log. Streams see only durable changes, and compaction makes changes durable just
 * before it removes them. So it first lets the sources of all threads read ahead, and only a stream that lags by more than it can
 * buffer loses its history.
 */
import { followReaders, readerThreadsOf, type LogStore, type ReaderThreads } from '@htkv/storage/internal';

import type { Environment } from '../base/environment.ts';
import { UnreadHistory } from './unread-history.ts';

/** Compaction waits up to a second for consumers to make room in their buffers, and for other threads. */
const PAUSE_MS = 5;
const PAUSES_MAX = 200;

export interface OpenSource {
  /** Reads the next part of the log into a buffer, unless that is `full`, or the source is `done` with all up to `sequence`. */
  readAhead(sequence: number): 'done' | 'reading' | 'full';
}

export class OpenSources {
  /** Only in a store in memory. */
  readonly unread: UnreadHistory;
  readonly #store: LogStore;
  readonly #environment: Environment;
  readonly #threads: ReaderThreads;
  /** Weak, because a program may drop a stream without ending it. */
  readonly #sources = new Set<WeakRef<OpenSource>>();
  readonly #collected = new FinalizationRegistry((source: WeakRef<OpenSource>) => this.#remove(source));
  #stopListening: (() => void) | undefined;
  #isAnswering = false;

  constructor(store: LogStore, environment: Environment) {
    this.#store = store;
    this.#environment = environment;
    this.#threads = readerThreadsOf(store);
    this.unread = new UnreadHistory(store, environment.soon);
    followReaders(store, this.unread);
  }

  /** Returns the function that removes the source. */
  add(source: OpenSource): () => void {
    const reference = new WeakRef(source);
    if (this.#sources.size === 0) {
      this.#stopListening = this.#store.feed.signal.listen(() => this.#onSignal());
      this.#announce(true);
    }
    this.#sources.add(reference);
    this.#collected.register(source, reference);
    return () => this.#remove(reference);
  }

  /** Lets all sources read the durable changes up to `sequence`. Returns undefined if they already have. */
  catchUp(sequence: number): Promise<void> | undefined {
    const upTo = Math.min(sequence, this.#store.feed.durable);
    const haveOthersRead = this.#threads.ask();
    if (this.#step(upTo) === 'done' && haveOthersRead()) return undefined;
    return this.#keepReading(upTo, haveOthersRead);
  }

  async #keepReading(sequence: number, haveOthersRead: () => boolean): Promise<void> {
    const { soon, later } = this.#environment;
    for (let pauses = 0; pauses < PAUSES_MAX;) {
      await new Promise<void>(soon);
      if (this.#store.hasEnded) return;
      const state = this.#step(sequence);
      if (state === 'reading') continue;
      if (state === 'done' && haveOthersRead()) return;
      pauses += 1;
      await new Promise<void>((resolve) => later(PAUSE_MS, resolve));
    }
  }

  #step(sequence: number): ReturnType<OpenSource['readAhead']> {
    const states = new Set(Array.from(this.#sources, (source) => source.deref()?.readAhead(sequence)));
    if (states.has('reading')) return 'reading';
    return states.has('full') ? 'full' : 'done';
  }

  #onSignal(): void {
    if (this.#store.hasEnded) this.#stopListening?.();
    else if (!this.#isAnswering && this.#threads.isAsked) void this.#answer();
  }

  async #answer(): Promise<void> {
    this.#isAnswering = true;
    await this.#keepReading(this.#store.feed.durable, () => true);
    this.#isAnswering = false;
    this.#announce(this.#sources.size > 0);
  }

  #remove(source: WeakRef<OpenSource>): void {
    if (!this.#sources.delete(source) || this.#sources.size > 0) return;
    this.#stopListening?.();
    this.#announce(false);
  }

  #announce(hasSources: boolean): void {
    // The slot of a thread that has left may belong to another one.
    if (!this.#store.hasEnded) this.#threads.announce(hasSources);
  }
}
