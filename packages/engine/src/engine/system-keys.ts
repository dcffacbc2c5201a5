/**
 * The system keys of an engine, as a store of their own: records that packages above keep beside users' keys, in the same log
 * and the same commits. Each package gets a part of it, by its name (`KvStore.system`).
 */
import { systemPrefix, type BatchCommand, type SingleCommand } from '@htkv/state';
import type { LogStore } from '@htkv/storage';

import type { Environment } from '../base/environment.ts';
import { unsupported } from '../base/failure.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import { Snapshot } from '../read/snapshot.ts';
import { Snapshots } from '../read/snapshots.ts';
import { KeyPrefix } from '../store/key-prefix.ts';
import type { StoreSupport } from '../store/kv-store.ts';
import type { SyncStore } from '../store/sync-store.ts';
import { PartOfSyncStore } from '../views/part-of-sync-store.ts';
import { ChangeFeeds } from '../watch/change-feeds.ts';
import type { CommitLog, Watch, WatchOptions } from '../watch/change.ts';
import type { WriteCalls } from '../write/writes.ts';
import { WritingEngine, type WritingParts } from './writing-engine.ts';

/** What they use of their engine. */
export interface SystemKeysOwner {
  readonly store: LogStore;
  readonly writing: WritingParts;
  readonly environment: Environment;
  readonly supports: StoreSupport;
  requireOpen(): void;
  alone<Result>(step: () => Result): Result;
  withLock<Result>(step: () => Result): Result;
}

export class SystemKeys extends WritingEngine implements SyncStore {
  readonly #owner: SystemKeysOwner;
  readonly #snapshots: Snapshots;
  readonly #feeds: ChangeFeeds;

  constructor(owner: SystemKeysOwner) {
    const { store, writing, environment } = owner;
    super({ ...writing, store: store.system, writes: markedWrites(writing.writes) });
    this.#owner = owner;
    const requireOpen = (): void => owner.requireOpen();
    this.#snapshots = new Snapshots(store.system, writing.clock, requireOpen);
    const isOpen = (): boolean => !store.hasEnded;
    this.#feeds = new ChangeFeeds(store.feed, environment, { requireOpen, isOpen }, 'system');
  }

  get supports(): StoreSupport {
    return this.#owner.supports;
  }

  /** Those of a package; they may have such keys again. */
  system(name: string): SyncStore {
    return new PartOfSyncStore(this, new KeyPrefix(systemPrefix(name), 's'));
  }

  snapshot(): KvSnapshot {
    return this.#snapshots.take();
  }

  watch(options?: WatchOptions): Watch {
    return this.#feeds.watch(options);
  }

  get commitLog(): CommitLog {
    return this.#feeds;
  }

  latestSequence(): number {
    return this.#progress.lastSequence;
  }

  latestVersion(): number {
    return this.#progress.highestVersion;
  }

  /** Does nothing: the engine stays open. */
  closeSync(): void {}

  get #progress(): LogStore['progress'] {
    const { store } = this.#owner;
    this.requireOpen();
    store.refresh();
    return store.progress;
  }

  protected override requireOpen(): void {
    this.#owner.requireOpen();
  }

  protected override alone<Result>(step: () => Result): Result {
    return this.#owner.alone(step);
  }

  protected override withLock<Result>(step: () => Result): Result {
    return this.#owner.withLock(step);
  }

  protected override briefSnapshot(): KvSnapshot {
    return this.#snapshots.takeBriefly();
  }

  protected override isLatest(view: KvSnapshot): boolean {
    const { lastSequence } = this.#owner.store.progress;
    return view instanceof Snapshot && view.isLatest(lastSequence, () => this.now());
  }

  protected override now(): number {
    return this.writing.clock.now();
  }
}

/** The same calls, for commands whose keys are system keys. */
function markedWrites(writes: WriteCalls): WriteCalls {
  return {
    single: (command) => writes.single(marked(command)),
    batch: (batch) => writes.batch(markedBatch(batch)),
    commit: (batch, isFollowed) => writes.commit(markedBatch(batch), isFollowed),
    entry: () => {
      throw unsupported('the entries of a log for system keys alone');
    },
    settle: (level) => writes.settle(level),
    settled: (level) => writes.settled(level),
  };
}

function marked<Item extends object>(item: Item): Item & { readonly system: true } {
  return { ...item, system: true };
}

function markedBatch(batch: BatchCommand): BatchCommand {
  const { commands, conditions, ranges } = batch;
  return {
    ...batch,
    commands: commands.map((command): SingleCommand => marked(command)),
    conditions: conditions?.map(marked),
    ranges: ranges?.map(marked),
  };
}
