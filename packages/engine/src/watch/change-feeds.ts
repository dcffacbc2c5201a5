/** Watches and the commit log of an engine. */
import type { LogFeed } from '@htkv/storage';

import type { Environment } from '../base/environment.ts';
import type {
  Change,
  ChangeSource,
  ChangeStream,
  CommitLog,
  CommitLogOptions,
  CommittedChange,
  SourceOptions,
  Watch,
  WatchOptions,
} from './change.ts';
import { checkRead, checkSource, checkWatch, type FeedOptions } from './feed-options.ts';
import { LogSource, type SourceOwner } from './log-source.ts';
import { SourceStream } from './source-stream.ts';
import { WaitingStreams } from './waiting-streams.ts';

/** The engine to which the feeds belong. */
export interface FeedOwner {
  /** Throws `ENGINE_CLOSED`. */
  requireOpen(): void;
  /** False once the engine is closed, by this thread or by the one that opened the store. */
  isOpen(): boolean;
}

export class ChangeFeeds implements CommitLog {
  readonly #feed: LogFeed;
  readonly #owner: FeedOwner;
  readonly #environment: Environment;
  readonly #sources: SourceOwner;
  readonly #space: 'system' | undefined;

  /** Of the system keys with `space`, else of those of users. */
  constructor(feed: LogFeed, environment: Environment, owner: FeedOwner, space?: 'system') {
    this.#space = space;
    this.#feed = feed;
    this.#owner = owner;
    this.#environment = environment;
    const isOpen = (): boolean => owner.isOpen();
    const waiting = new WaitingStreams(feed, environment.soon, isOpen, space);
    this.#sources = { signal: feed.signal, waiting, isOpen };
  }

  watch(options: WatchOptions = {}): Watch {
    this.#owner.requireOpen();
    const checked = checkWatch(options, () => this.#feed.bounds());
    return this.#stream<Change>({ ...checked, space: this.#space });
  }

  read(options: CommitLogOptions = {}): ChangeStream<CommittedChange> {
    this.#owner.requireOpen();
    const checked = checkRead(options, () => this.#feed.bounds());
    return this.#stream<CommittedChange>(checked);
  }

  source(options: SourceOptions): ChangeSource<CommittedChange> {
    this.#owner.requireOpen();
    const checked = checkSource(options, () => this.#feed.bounds());
    return new LogSource(this.#sources, this.#feed.open(checked), undefined);
  }

  get oldestSequence(): number {
    this.#owner.requireOpen();
    return this.#feed.bounds().oldest + 1;
  }

  get durableSequence(): number {
    this.#owner.requireOpen();
    return this.#feed.durable;
  }

  #stream<Item extends Change>(options: FeedOptions): SourceStream<Item> {
    const source = new LogSource<Item>(this.#sources, this.#feed.open(options), options.keys);
    return new SourceStream(source, options, this.#environment);
  }
}
