/**
 * The subset of an engine's methods that this package uses: point reads, a read by prefix, and atomic
 * batches. Any `KvEngine` has it; so does a reader combined with a `CommandSubmitter`, whose `submitBatch`
 * may go through a replicated log.
 */
import type { ApplyOutcome, BatchOptions, KvEngine, KvStore, SingleInput, SyncStore } from '@htkv/engine';
import { hasMembers, type ReplicatedStore } from '@htkv/store/internal';

import { wrongType } from './failure.ts';

export type AuthStore = Pick<KvEngine, 'get' | 'getEntry' | 'getPrefix' | 'submitBatch'>;

/** Whether damage may have hidden a later write of the record with that version, such as a revocation. */
export function mayBeOutdated(store: AuthStore, version: number): boolean {
  const { supports } = store as Partial<Pick<KvStore, 'supports'>>;
  return version <= (supports?.uncertainUpToVersion ?? 0);
}

/** A node of a cluster. Records are read from its replica, after `reach`. */
export interface ReplicatedAuthStore extends Pick<AuthStore, 'submitBatch'> {
  readonly replica: Omit<AuthStore, 'submitBatch'>;
  /** Resolves when the replica has every write that was acknowledged before the call. */
  reach(): Promise<void>;
}

/** Each call awaits this before it reads, or it could miss a revocation at another node. Undefined outside a cluster. */
export function catchUp(store: AuthStore): Promise<void> | undefined {
  return (store as NodeAuthStore).catchUp?.();
}

/** Submits a batch that deletes more than it writes, which a cluster that is short of space still accepts. */
export function submitFreeing(
  store: AuthStore,
  commands: readonly SingleInput[],
  options: BatchOptions,
): Promise<readonly ApplyOutcome[]> {
  const { commitToCluster } = store as NodeAuthStore;
  if (commitToCluster === undefined) return store.submitBatch(commands, options);
  return commitToCluster(commands, { ...options, freesRoom: true }).then(({ outcomes }) => outcomes);
}

interface NodeAuthStore extends AuthStore {
  readonly supports?: { readonly systemKeys: boolean };
  readonly system?: SyncStore['system'] | undefined;
  readonly catchUp?: () => Promise<void>;
  readonly commitToCluster?: KvStore['commit'] | undefined;
}

/** Throws a `TypeError` for a store whose reads return promises, which would be mistaken for records. */
export function authStoreOf(store: AuthStore | ReplicatedAuthStore): AuthStore {
  if (isReplicated(store)) {
    const { replica } = store;
    if (typeof store.reach !== 'function')
      throw wrongType('a store with a replica must have a method reach()');
    const { supports, system } = replica as Partial<SyncStore>;
    const node: NodeAuthStore = {
      supports: { systemKeys: supports?.systemKeys === true },
      system: system?.bind(replica),
      get: (key) => replica.get(key),
      getEntry: (key) => replica.getEntry(key),
      getPrefix: (prefix) => replica.getPrefix(prefix),
      submitBatch: (commands, options) => store.submitBatch(commands, options),
      catchUp: () => store.reach(),
      commitToCluster: (store as Partial<Pick<KvStore, 'commit'>>).commit?.bind(store),
    };
    return node;
  }
  const { supports } = store as { readonly supports?: { readonly synchronous?: boolean } };
  if (supports?.synchronous !== false) return store;
  throw wrongType(
    'the store must support synchronous reads; pass an engine, a view of an engine, or a whole ClusterStore',
  );
}

function isReplicated(store: AuthStore | ReplicatedAuthStore): store is ReplicatedAuthStore {
  return hasMembers<ReplicatedStore>(store, 'replica' satisfies keyof ReplicatedAuthStore);
}
