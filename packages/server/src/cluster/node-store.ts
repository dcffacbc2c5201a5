/**
 * A node of a cluster as the routes use it. Reads are local, because each request has passed one barrier before or has asked for
 * none. Statistics and maintenance are those of the replica.
 */
import type { ClusterStore } from '@htkv/cluster';
import type { KvStore, SingleNodeEngine, StoreSupport } from '@htkv/engine';
import { BaseStore } from '@htkv/store';
import { BACKEND, hasMembers, holdState, PLAIN_BACKEND, skipKeys, type Backend } from '@htkv/store/internal';
import type { TieredStore } from '@htkv/tiering';

import type { ServedStore } from '../base/served-store.ts';

type Arguments<Call extends keyof KvStore> = KvStore[Call] extends (...all: infer All) => unknown
  ? All
  : never;

/** Tests members, not the class, so that a server without a cluster need not load it. */
export function isCluster(store: ServedStore | ClusterStore): store is ClusterStore {
  return hasMembers<ClusterStore>(store, 'replica', 'reach');
}

/** What a cold tier adds to a node. Reads need nothing of it: a node with a tier fetches offloaded values by itself. */
export function tierCallsOf(
  tiered: TieredStore,
): Pick<TieredStore, 'coldHead' | 'takeFullSnapshot' | 'tier'> {
  return {
    tier: tiered.tier,
    coldHead: (key) => tiered.coldHead(key),
    takeFullSnapshot: () => tiered.takeFullSnapshot(),
  };
}

export class NodeStore extends BaseStore implements ServedStore {
  readonly supports: StoreSupport;
  /** @internal */
  readonly [BACKEND]: Backend = {
    ...PLAIN_BACKEND,
    holdState: () => holdState(this.#local),
    skip: (range) => skipKeys(this.#local, range),
  };
  readonly #cluster: ClusterStore;
  readonly #local: KvStore;

  constructor(cluster: ClusterStore) {
    super();
    this.#cluster = cluster;
    this.#local = cluster.local;
    this.supports = cluster.local.supports;
  }

  getEntry(...all: Arguments<'getEntry'>): ReturnType<KvStore['getEntry']> {
    return this.#local.getEntry(...all);
  }

  getEntries(...all: Parameters<ClusterStore['getEntries']>): ReturnType<ClusterStore['getEntries']> {
    return this.#cluster.local.getEntries(...all);
  }

  override getMany(...all: Arguments<'getMany'>): Promise<(Uint8Array | undefined)[]> {
    return Promise.resolve(this.#local.getMany(...all));
  }

  override has(...all: Arguments<'has'>): ReturnType<KvStore['has']> {
    return this.#local.has(...all);
  }

  fullEntries(...all: Arguments<'fullEntries'>): ReturnType<KvStore['fullEntries']> {
    return this.#local.fullEntries(...all);
  }

  override keys(...all: Arguments<'keys'>): ReturnType<KvStore['keys']> {
    return this.#local.keys(...all);
  }

  override versions(...all: Arguments<'versions'>): ReturnType<KvStore['versions']> {
    return this.#local.versions(...all);
  }

  override async count(...all: Arguments<'count'>): Promise<number> {
    return this.#local.count(...all);
  }

  commit(...all: Arguments<'commit'>): ReturnType<KvStore['commit']> {
    return this.#local.commit(...all);
  }

  watch(...all: Arguments<'watch'>): ReturnType<KvStore['watch']> {
    return this.#local.watch(...all);
  }

  override system(name: string): KvStore {
    return this.#local.system(name);
  }

  /** Does nothing: the server's caller owns the cluster. */
  async close(): Promise<void> {}

  get coldReads(): number {
    return this.#cluster.replica.coldReads;
  }

  latestSequence(): number {
    return this.#cluster.position;
  }

  latestVersion(): number {
    return this.#cluster.replica.latestVersion();
  }

  stats(): ReturnType<SingleNodeEngine['stats']> {
    return { ...this.#cluster.replica.stats(), clockAheadMs: this.#cluster.stats().clockAheadMs };
  }

  flush(): ReturnType<SingleNodeEngine['flush']> {
    return this.#cluster.replica.flush();
  }

  checkpoint(): ReturnType<SingleNodeEngine['checkpoint']> {
    return this.#cluster.replica.checkpoint();
  }

  runCompactionNow(): ReturnType<SingleNodeEngine['runCompactionNow']> {
    return this.#cluster.replica.runCompactionNow();
  }

  /** Takes a snapshot that includes the values that only other nodes hold. */
  takeSnapshot(): ReturnType<SingleNodeEngine['takeSnapshot']> {
    return this.#cluster.local.takeSnapshot();
  }

  protected override now(): number {
    return this.#cluster.now();
  }
}
