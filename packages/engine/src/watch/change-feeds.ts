/** Watches and the commit log of an engine. */
import type { LogFeed } from '@htkv/storage/internal';
import type {
  Change,
  ChangeSource,
  ChangeStream,
  CommitLog,
  CommitLogOptions,
  CommittedChange,
  ExpiryWatch,
  ExpiryWatchOptions,
  Position,
  SourceOptions,
} from '@htkv/store';
import {
  boundsOf,
  ExpiringSource,
  foreignPosition,
  snapshotHeads,
  type ExpiringStore,
  type ExpirySnapshot,
  type ExpiryStart,
} from '@htkv/store/internal';

import type { Environment } from '../base/environment.ts';
import { checkRead, checkSource, checkWatch, isForeign, type FeedOptions } from './feed-options.ts';
import { LogSource, type SourceContext } from './log-source.ts';
import type { OpenSources } from './open-sources.ts';
import { SourceStream } from './source-stream.ts';
import { WaitingStreams } from './waiting-streams.ts';

/** The lifetime of the engine to which the feeds belong. */
interface Lifetime {
  requireOpen(): void;
  isOpen(): boolean;
}

/** What a watch needs of its key space to report expiry. */
export interface ExpiryReads extends Omit<ExpiringStore, 'existing'> {
  snapshot(start: ExpiryStart, sequence: number): ExpirySnapshot;
}

interface FeedParts {
  readonly store: { readonly feed: LogFeed };
  readonly sources: OpenSources;
  readonly environment: Environment;
  readonly lifetime: Lifetime;
}

export class ChangeFeeds implements CommitLog {
  readonly expiry: ExpiryReads;
  readonly #feed: LogFeed;
  readonly #lifetime: Lifetime;
  readonly #environment: Environment;
  readonly #sources: SourceContext;
  readonly #space: 'system' | undefined;

  /** The feeds of the system keys if `space` is given, else of the user keys. */
  constructor(engine: FeedParts, expiry: ExpiryReads, space?: 'system') {
    const { store, sources: open, environment, lifetime } = engine;
    const { feed } = store;
    this.expiry = expiry;
    this.#space = space;
    this.#feed = feed;
    this.#lifetime = lifetime;
    this.#environment = environment;
    const isOpen = (): boolean => lifetime.isOpen();
    const waiting = new WaitingStreams(feed, environment.soon, isOpen, space, open.unread);
    this.#sources = { feed, open, waiting, isOpen };
  }

  watch(options: Partial<ExpiryWatchOptions<Position>>): ExpiryWatch<Position> {
    this.#lifetime.requireOpen();
    const checked = { ...checkWatch(options), space: this.#space };
    const { since } = checked;
    if (since !== undefined && isForeign(since, this.#feed.bounds()))
      return new SourceStream(foreignSource(since), checked, this.#environment);
    if (options.expiry !== true) return this.#stream<Change>(checked);
    const { keys } = checked;
    const changes = new LogSource<Change>(this.#sources, this.#feed.open(checked), keys);
    const { expiry } = this;
    const existing: ExpiringStore['existing'] = (start) =>
      snapshotHeads(
        [{ snapshot: expiry.snapshot(start, changes.position) }],
        keys === undefined ? {} : boundsOf(keys),
      );
    const source = new ExpiringSource(changes, { ...expiry, existing }, options.since);
    changes.holdIfCurrent();
    return new SourceStream(source, checked, this.#environment);
  }

  read(options: CommitLogOptions = {}): ChangeStream<CommittedChange> {
    this.#lifetime.requireOpen();
    const checked = checkRead(options, () => this.#feed.bounds());
    return this.#stream<CommittedChange>(checked);
  }

  source(options: SourceOptions): ChangeSource<CommittedChange> {
    this.#lifetime.requireOpen();
    const checked = checkSource(options, () => this.#feed.bounds());
    return new LogSource(this.#sources, this.#feed.open(checked), undefined);
  }

  get oldestSequence(): number {
    this.#lifetime.requireOpen();
    return this.#feed.bounds().oldest + 1;
  }

  get durableSequence(): number {
    this.#lifetime.requireOpen();
    return this.#feed.durable;
  }

  #stream<Item extends Change>(options: FeedOptions): SourceStream<Item> {
    const source = new LogSource<Item>(this.#sources, this.#feed.open(options), options.keys);
    return new SourceStream(source, options, this.#environment);
  }
}

/** Fails at the first read, as a source does whose history is gone, so that one `catch` serves for both. */
function foreignSource(position: number): ChangeSource<Change> {
  const read = (): never => {
    throw foreignPosition(position);
  };
  return { read, position, isAtEnd: false, isOpen: true, news: 0, listen: () => () => undefined };
}
