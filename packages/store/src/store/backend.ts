/**
 * What the layers use of a store beyond `KvStore`. Every store has a {@link Backend}: its own, under the property `BACKEND`, or
 * else {@link PLAIN_BACKEND}, whose answers are true of any store. A store of another version of this package counts as a plain one.
 */
import type { Durability } from '@htkv/replication';
import type { Entry, SingleCommand } from '@htkv/state';

import { BACKEND } from '../base/identity.ts';
import type { PendingCalls } from '../base/pending-calls.ts';
import type { WriteContext } from '../base/write-context.ts';
import type { Reserver } from '../contention/reservations.ts';
import type { RangeOptions } from '../input/range.ts';
import type { SkippedRange } from '../read/long-reads.ts';
import type { SnapshotSource } from '../transaction/held-snapshot.ts';
import type { HeldState } from './held-state.ts';
import type { KvStore } from './kv-store.ts';
import type { CommitBasis, LocalReader, LocalStore } from './local-store.ts';
import type { UnsyncedWrites } from './unsynced-writes.ts';

export interface Backend {
  /** Equal for all handles of the same data. Undefined if the store is its own identity. */
  readonly identity: unknown;
  /** The data directory of an engine or a shared store. */
  readonly directory: string | undefined;
  /** Whether it is a handle or a shared store whose engine is on this machine. Only those have `local`, `reader` and `snapshot`. */
  readonly isLocal: boolean;
  /** Whether it is a client of a server. */
  readonly isServed: boolean;
  /** Set for a handle that refuses writes, although its local store would take them. */
  readonly isReadOnly: boolean;
  /** Whether it can answer {@link linksAnd}. */
  readonly joinsLinks: boolean;
  /** Whether each of its ranges, and each `getMany`, shows one state by itself. */
  readonly hasStableReads: boolean;
  /** Unless undefined, the store's writes wait for the reservations of transactions. */
  readonly reserver: Reserver | undefined;

  /** Whether reading a key returns no promise, although other calls of the store may. */
  readsKeysAtOnce(): boolean;
  /** How long a request may go without a response; undefined for no limit. */
  timeoutMs(): number | undefined;
  /** The memory that a call may take for a moment. */
  spareMemoryBytes(): number;
  /** The namespace that the store is, in this process or on a server. */
  namespace(): NamespaceScope | undefined;
  /** Whether the server's store is a view or a namespace. A client knows that after its first response. */
  isServedPart(): boolean;

  /** The engine, while it is in this thread and a call would overtake no other. That holds until the next `await`, but a snapshot lasts. */
  local(): LocalStore | undefined;
  /** What has to be on disk before a caller learns what `local` or `snapshot` have shown. Only the owner of a directory has it. */
  unsynced(): UnsyncedWrites | undefined;
  /** Like `local` without the keys that have to wait for the disk, or in a guest the store's files as they are now. It serves one call, until the next `await`. */
  reader(): LocalReader | undefined;
  /** For an attempt that finds no local store; its first read takes it. Without one, the attempt reads the present state. */
  snapshot(): SnapshotSource | undefined;
  /** Its present state. One that takes a request is at least as new as this call, and its reads wait for that request. */
  holdState(): HeldState | undefined;

  /** `skipKeys` without listing the keys. Like the next, it resolves with undefined if ordinary reads have to do the work. */
  skip(range: RangeOptions): Promise<SkippedRange | undefined>;
  /** The links of a short range and the value of `key`, of one state and in one round trip. The key of a target is `prefix` and the value of its link. */
  linksAnd(range: RangeOptions, prefix: Uint8Array, key: Uint8Array): Promise<LinksAndValue | undefined>;

  /** Called for each read of a transaction. Throws once the handle is closed, although its local store is not. */
  requireOpen(): void;
  /** What `close()` waits for, among which a write with this context belongs. */
  pendingWrites(context?: WriteContext): PendingCalls | undefined;
  /** Starts a queue's worker, so that closing the store closes it. */
  startWorker(start: () => ClosableWorker): ClosableWorker;
  /** The `BackupPort` of a shared store or a node. Its type belongs to the engine. */
  backupPort(): unknown;
  /** How a store whose engine changes hands takes part in `endInlineSyncs`. */
  endInlineSyncs(): void;
}

/** `parent` is the store that contains the namespaces, if the application has passed one. */
export interface NamespaceScope {
  readonly name: string;
  readonly parent?: KvStore | undefined;
}

/** The part of a queue's worker that its store needs to close it. */
export interface ClosableWorker extends AsyncDisposable {
  close(options?: { readonly timeoutMs?: number | undefined }): Promise<void>;
}

/** An entry whose value completes the key of another, its target. */
export interface Link {
  readonly key: Uint8Array;
  readonly entry: Entry;
  readonly target: Entry | undefined;
}

export type LinksAndValue = readonly [links: Link[], value: Uint8Array | undefined];

/** A store spreads it, and replaces what it does better. */
export const PLAIN_BACKEND: Backend = {
  identity: undefined,
  directory: undefined,
  isLocal: false,
  isServed: false,
  isReadOnly: false,
  joinsLinks: false,
  hasStableReads: false,
  reserver: undefined,
  readsKeysAtOnce: () => false,
  timeoutMs: () => undefined,
  spareMemoryBytes: () => Infinity,
  namespace: () => undefined,
  isServedPart: () => false,
  local: () => undefined,
  unsynced: () => undefined,
  reader: () => undefined,
  snapshot: () => undefined,
  holdState: () => undefined,
  skip: async () => undefined,
  linksAnd: async () => undefined,
  requireOpen: () => undefined,
  pendingWrites: () => undefined,
  startWorker: (start) => start(),
  backupPort: () => undefined,
  endInlineSyncs: () => undefined,
};

export function backendOf(store: object): Backend {
  return (store as { readonly [BACKEND]?: Backend })[BACKEND] ?? PLAIN_BACKEND;
}

/** Makes `close()` wait for `write`. */
export function finishBeforeClose<Result>(store: object, write: Promise<Result>): Promise<Result> {
  return backendOf(store).pendingWrites()?.add(write) ?? write;
}

/** {@link LocalStore.commit} as a write of `store`. It writes nothing without a local store. */
export function commitLocally<Result = void>(
  store: object,
  commands: readonly SingleCommand[],
  durability: Durability | undefined,
  basis?: CommitBasis,
  result?: Result,
): Promise<Result> | undefined {
  const backend = backendOf(store);
  const local = backend.isReadOnly ? undefined : backend.local();
  if (local === undefined) return undefined;
  const done = local.commit(commands, durability, basis, result);
  if (done === undefined) return undefined;
  return backend.pendingWrites(basis?.context)?.add(done) ?? done;
}
