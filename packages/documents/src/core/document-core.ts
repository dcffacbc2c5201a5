/**
 * The documents under one prefix, with their indexes. Plain values, collections and `indexed` convert their arguments to
 * bytes, and leave the rest to this class. While the engine is in this thread, a call waits only for its commit.
 */
import { CodedError, errorCode } from '@htkv/state';
import { ArgumentTypeError, withOwnBytes } from '@htkv/state/internal';
import {
  keyBytes,
  type Awaitable,
  type Commit,
  type DurabilityOption,
  type StoreTransaction,
  type TransactionOptions,
} from '@htkv/store';
import {
  catchDamage,
  checkFunction,
  expiryOf,
  finishBeforeClose,
  joinTransaction,
  mayBeTooLarge,
  nextAttempt,
  outsideCallbacks,
  plainSet,
  refuseDurably,
  requireOutside,
  withContext,
  type AnyTransaction,
  type runCallback,
  type WriteContext,
} from '@htkv/store/internal';

import { culprits } from '../base/culprits.ts';
import type { EncodedDocument } from '../base/encoded-document.ts';
import { isMigrationFailure } from '../base/failed-migrations.ts';
import { LongCall, type ProgressOptions } from '../base/long-call.ts';
import { rejectedWith } from '../base/rejected-with.ts';
import type { IndexLayout, KnownCatalog } from '../catalog/layout.ts';
import { defineProperty } from '../encodings/own-properties.ts';
import type { Sample } from '../maintenance/differences.ts';
import { indexTasks } from '../maintenance/index-tasks.ts';
import { inspect, type IndexFault } from '../maintenance/inspection.ts';
import { IndexRegistry } from '../maintenance/registry.ts';
import { DirectReads } from '../read/direct-reads.ts';
import { IndexQueries, type PagedIndex, type RangeSyntax } from '../read/document-index.ts';
import type { QuerySource } from '../read/query-source.ts';
import { ConditionalDeletes, type Condition } from '../write/conditional-deletes.ts';
import { DocumentWrite, DocumentWrites } from '../write/document-writes.ts';
import { IndexingStore } from '../write/indexing-store.ts';
import { NewDocuments } from '../write/new-documents.ts';
import {
  expiryAfter,
  remedies,
  TransactionScope,
  type Expiry,
  type Revise,
  type Revision,
} from '../write/transaction-scope.ts';
import type { Update } from '../write/update-group.ts';
import { queueUpdate } from '../write/update-queues.ts';
import { OrderedCalls } from './ordered-calls.ts';
import { indexCallsIn } from './tracked-reads.ts';

/** Index maintenance methods. */
export interface IndexCare<Key> {
  /**
   * Resolves when all indexes are built and checked. Rejects with the error that stopped a build, such as `DOCUMENTS_NOT_UNIQUE`,
   * or with `DOCUMENTS_INDEX_CHANGED`. Aborting ends only the wait.
   */
  ready(options?: ProgressOptions): Promise<void>;
  /**
   * Drops an index, even one that this program does not define. Resolves with `false` if it does not exist.
   */
  dropIndex(name: string): Promise<boolean>;
  /**
   * Compares the indexes with the documents, and resolves with the inconsistencies. Concurrent writes are
   * safe. O(documents + entries).
   */
  verify(options?: ProgressOptions): Promise<IndexFault<Key>[]>;
  /**
   * Adds missing index entries and deletes stale ones. The remaining `faults` can be fixed only by changing
   * the documents.
   */
  repair(
    options?: ProgressOptions,
  ): Promise<{ readonly repaired: number; readonly faults: IndexFault<Key>[] }>;
  /** Returns the key of the document that caused `error`, if known. */
  keyOf(error: unknown): Key | undefined;
}

export type Indexes = Readonly<Record<string, PagedIndex<unknown, unknown, unknown, object>>>;

/** A further pass over the documents, which returns `faults` and its own. */
type LastPass = (faults: IndexFault<unknown>[], call: LongCall) => Promise<IndexFault<unknown>[]>;
type Inspected = Awaited<ReturnType<IndexCare<unknown>['repair']>>;
type Durability = DurabilityOption['durability'];

const IF_ABSENT = { ifAbsent: true };
/** An update that has had its turn does not wait for the reservations that were granted meanwhile. */
const HAS_WAITED: WriteContext = { isUrgent: true };

export class DocumentCore implements QuerySource, IndexCare<unknown> {
  readonly layout: IndexLayout;
  /** The documents as a store of bytes, whose writes keep the indexes. */
  readonly indexing: IndexingStore;
  readonly writes: DocumentWrites;
  readonly calls: OrderedCalls;
  readonly direct: DirectReads | undefined;
  readonly #registry: IndexRegistry;
  readonly #new: NewDocuments;
  /** Separate, so that batches that replace documents do not slow `add` down. */
  readonly #newBatches: NewDocuments;
  readonly #queries: readonly IndexQueries[];

  /** Adds the indexes that the store lacks. */
  static async open(layout: IndexLayout, syntax: RangeSyntax, sample?: Sample): Promise<DocumentCore> {
    const core = new DocumentCore(layout, syntax);
    await outsideCallbacks(() => core.#registry.open(sample));
    return core;
  }

  /** Reads and writes nothing yet. */
  constructor(layout: IndexLayout, syntax: RangeSyntax) {
    this.layout = layout;
    this.direct = layout.codec.inPlace && new DirectReads(layout, layout.codec.inPlace);
    this.#registry = new IndexRegistry(layout);
    this.writes = new DocumentWrites(this.#registry);
    this.calls = new OrderedCalls(this);
    this.#new = new NewDocuments(this.#registry);
    this.#newBatches = new NewDocuments(this.#registry);
    this.indexing = new IndexingStore(layout, this.writes);
    this.#queries = Array.from(layout.definitions.keys(), (name) => new IndexQueries(layout, name, syntax));
  }

  get whole(): IndexLayout['root'] {
    return this.layout.root;
  }

  value(key: Uint8Array): Awaitable<Uint8Array | undefined> {
    return this.layout.root.get(key);
  }

  catalogFor(value: Uint8Array | undefined): KnownCatalog {
    return this.layout.read(value);
  }

  whenComplete(known: KnownCatalog, name: string): Promise<void> {
    return this.#registry.whenComplete(known, name);
  }

  /** The queries of each index, of the store or in a transaction. */
  indexesIn(source: QuerySource, indexes: Record<string, unknown> = {}): Indexes {
    for (const queries of this.#queries) {
      const value =
        source instanceof TransactionScope ? indexCallsIn(source, queries.of(source)) : queries.of(source);
      // An assignment to `__proto__` would set the prototype.
      if (!(queries.name in indexes)) indexes[queries.name] = value;
      else defineProperty(indexes, queries.name, value);
    }
    return indexes as Indexes;
  }

  /** Resolves with `result`. It may throw, and `close()` waits for it. */
  put<Result>(
    documents: readonly EncodedDocument[],
    expiresAt: number | undefined,
    durability: Durability,
    result: Result,
  ): Promise<Result> {
    // A single `put` mostly replaces a document.
    const mayBeNew = documents.length > 1 && this.layout.hasCatalog;
    const local = mayBeNew ? this.writes.localFor(documents) : undefined;
    const added = local && this.#newBatches.add(local, documents, expiresAt, durability, result);
    if (added !== undefined) return added;
    const writes = documents.map((document) => this.#writeOf(document, expiresAt));
    return (
      this.writes.commitLocally(writes, durability, result) ??
      this.beforeClose(
        this.writes.commit(writes, { durability }).then(() => result, this.layout.errors.rethrow),
      )
    );
  }

  /** {@link put} of a document whose key must be absent. Resolves with its id. */
  add(
    document: EncodedDocument,
    expiresAt: number | undefined,
    durability: Durability,
    takenError: (id: unknown) => Error,
  ): Promise<unknown> {
    const { id } = document;
    const { rethrow } = this.layout.errors;
    const documents = [document];
    const local = this.writes.localFor(documents);
    const added = local && this.#new.add(local, documents, expiresAt, durability, id);
    if (added !== undefined) return added;
    const writes = [this.#writeOf(document, expiresAt, IF_ABSENT)];
    return (
      this.writes.commitLocally(writes, durability, id) ??
      this.beforeClose(
        this.writes
          .commit(writes, { durability })
          .then(({ outcomes }) => (outcomes[0] === 'conflict' ? rethrow(takenError(id)) : id), rethrow),
      )
    );
  }

  /** Resolves with whether the document existed. If it did not, it first awaits `onAbsent`. It may throw, and `close()` waits for it. */
  delete(
    key: Uint8Array,
    options: DurabilityOption,
    onAbsent?: (key: Uint8Array) => unknown,
  ): Promise<boolean> {
    const { layout } = this;
    // The error of a commit would name its command.
    const documentKey = keyBytes(layout.documentKey(key));
    const writes = [new DocumentWrite(key, { type: 'delete', key: documentKey })];
    try {
      // The plan of a collection finds out by itself whether there is a document.
      const mayExist =
        layout.hasCatalog ||
        catchDamage(
          () => layout.backend.local()?.has(documentKey),
          () => false,
        ) === true;
      const done = mayExist ? this.writes.commitLocally(writes, options.durability, true) : undefined;
      if (done !== undefined) return done;
    } catch (error) {
      if (!mayBeTooLarge(error)) throw error;
    }
    const existedIn = async ({ existed }: Commit): Promise<boolean> => {
      if (!existed[0]!) await onAbsent?.(key);
      return existed[0]!;
    };
    return this.beforeClose(layout.errors.after(this.writes.commit(writes, options), existedIn));
  }

  deletesIf(condition: Condition, options: DurabilityOption): ConditionalDeletes {
    return new ConditionalDeletes(this.#registry, this.indexing, condition, options);
  }

  /** A call on one key that waits in its queue. `close()` waits for it. */
  queued(update: Omit<Update, 'registry'>): Promise<unknown> {
    return this.beforeClose(queueUpdate({ ...update, registry: this.#registry }));
  }

  /** Without `expiry`, the document keeps its expiry time. It may throw, and `close()` waits for it. `hasWaited` for its turn. */
  update(
    key: Uint8Array,
    revise: Revise,
    expiry: Expiry | undefined,
    durability: Durability,
    hasWaited: boolean,
  ): Promise<unknown> {
    const { writes, layout } = this;
    const inQueue = (): Promise<unknown> => this.queued({ key, revise, expiry, durability });
    const local = writes.localFor([{ key }]);
    if (local === undefined) return inQueue();
    const { stamp } = local;
    const documentKey = layout.documentKey(key);
    const before = local.readEntry(documentKey);
    const revised = this.#revised(revise, before?.value);
    const context = hasWaited && !('then' in revised) ? HAS_WAITED : undefined;
    const commit = ({
      value,
      result,
      newCopy,
      oldCopy,
      expiry: own = expiry,
    }: Revision): Promise<unknown> => {
      const expiresAt = own ? expiryOf(expiryAfter(before, own), () => writes.now()) : before?.expiresAt;
      const command = plainSet(documentKey, value, expiresAt);
      const condition = before === undefined ? IF_ABSENT : { ifVersion: before.version };
      const write = new DocumentWrite(key, command, condition, newCopy, oldCopy);
      write.before = before;
      return (
        writes.commitLocally([write], durability, result, stamp, context) ??
        this.beforeClose(
          writes
            .commit(
              [write],
              withContext({ durability }, context),
              'then' in revised ? 'slow update' : undefined,
            )
            .then(({ outcomes }) => (outcomes[0] === 'applied' ? result : inQueue()), layout.errors.rethrow),
        )
      );
    };
    return 'then' in revised ? this.beforeClose(layout.errors.after(revised, commit)) : commit(revised);
  }

  /** Makes `close()` wait for a write of several steps. */
  beforeClose<Result>(write: Promise<Result>): Promise<Result> {
    return finishBeforeClose(this.layout.root, write);
  }

  /** An error of `revise` tells its caller about `value`, which may not be on disk yet. */
  #revised(revise: Revise, value: Uint8Array | undefined): ReturnType<Revise> {
    const { backend } = this.layout;
    try {
      const revised = revise(value);
      return 'then' in revised ? revised.then(undefined, refuseDurably.bind(undefined, backend)) : revised;
    } catch (error) {
      return refuseDurably(backend, error);
    }
  }

  #writeOf(
    { key, value, newCopy }: EncodedDocument,
    expiresAt: number | undefined,
    condition?: typeof IF_ABSENT,
  ): DocumentWrite {
    return new DocumentWrite(
      key,
      plainSet(this.layout.documentKey(key), value, expiresAt),
      condition,
      newCopy,
    );
  }

  /** A query of an index that is being built makes the transaction wait for that, and run again. `call` runs the callback. */
  transaction<Transaction, Result>(
    body: (transaction: Transaction) => Result | Promise<Result>,
    join: (scope: TransactionScope) => Transaction,
    options: TransactionOptions | undefined,
    call: typeof runCallback = (_, callback, given) => callback(given),
    attempt = 1,
  ): Promise<Result> {
    try {
      checkFunction(body, 'the transaction callback');
      requireOutside(this.layout.root);
      const own = withOwnBytes(options);
      const run = (whole: StoreTransaction): Result | Promise<Result> =>
        call(whole as TransactionScope['whole'], body, join(new TransactionScope(this.#registry, whole)));
      return Promise.resolve(this.layout.root.transaction(run, own)).catch((error: unknown) => {
        const remedy = remedies.get(error as object);
        if (remedy === undefined) throw error;
        return remedy().then(() => this.transaction(body, join, own, call, nextAttempt(attempt)));
      });
    } catch (error) {
      return rejectedWith(this.layout.errors.forCaller(error));
    }
  }

  /** Throws a `TypeError` unless `transaction` is one of the same store. */
  join(transaction: AnyTransaction): TransactionScope {
    try {
      return new TransactionScope(this.#registry, joinTransaction(this.layout.root, transaction));
    } catch (error) {
      throw this.layout.errors.forCaller(error);
    }
  }

  async ready(options?: ProgressOptions): Promise<void> {
    const call = new LongCall(options, 'ready');
    const names = await this.#registry.activeNames();
    const ready = outsideCallbacks(() => Promise.all(names.map((name) => this.#registry.whenReady(name))));
    await this.#waitFor(ready, names, call);
    call.end();
  }

  async dropIndex(name: string): Promise<boolean> {
    if (typeof name !== 'string') throw new ArgumentTypeError('the index name must be a string');
    requireOutside(this.layout.root);
    return this.#registry.drop(name);
  }

  async verify(options?: ProgressOptions, last?: LastPass): Promise<IndexFault<unknown>[]> {
    return this.#inspect('verify', options, last).then(({ faults }) => faults);
  }

  async repair(options?: ProgressOptions, last?: LastPass): Promise<Inspected> {
    return this.#inspect('repair', options, last);
  }

  keyOf(error: unknown): unknown {
    const isOwn = errorCode(error)?.startsWith('DOCUMENTS_') === true && 'key' in (error as object);
    const culprit = isOwn ? undefined : culprits.get(error as object);
    if (culprit !== undefined) return this.layout.decodedKey(culprit);
    if (errorCode(error) === undefined && !isMigrationFailure(error)) return undefined;
    const { key } = error as { key?: unknown };
    return key instanceof Uint8Array ? this.layout.decodedKey(key) : key;
  }

  async #inspect(mode: 'verify' | 'repair', options?: ProgressOptions, last?: LastPass): Promise<Inspected> {
    const layout = this.layout;
    requireOutside(layout.root);
    const call = new LongCall(options, mode);
    const names = await this.#registry.activeNames();
    await call.expect(async () => {
      let count = (names.length + Number(last !== undefined)) * (await layout.documents.count());
      for (const { name, prefix } of layout.latest.indexes)
        if (names.includes(name)) count += await layout.root.count({ prefix });
      return count;
    });
    // What stops a build is among the faults.
    await this.#waitFor(Promise.allSettled(names.map((name) => this.#registry.whenReady(name))), names, call);
    if (mode === 'repair') await this.#registry.removeOtherSources();
    const all: IndexFault<unknown>[] = [];
    for (const name of names) {
      for (const { kind, index, key, error } of await inspect(layout, name, mode, call))
        all.push({ kind, index, key: key && layout.decodedKey(key), ...(error && { error }) });
    }
    // An index that has refused queries is checked again.
    for (const { name, difference } of layout.latest.indexes)
      if (mode === 'repair' && difference !== undefined)
        await this.#registry.whenReady(name).catch(() => undefined);
    const left = mode === 'verify' ? all : all.filter(({ error }) => error !== undefined);
    const faults = (await last?.(left, call)) ?? left;
    for (const { error } of faults) layout.errors.named(error);
    call.end();
    return { repaired: all.length - left.length, faults };
  }

  #waitFor(work: Promise<unknown>, names: readonly string[], call: LongCall): Promise<void> {
    const { layout } = this;
    const { root, keys, catalogKey } = layout;
    return call.waitFor(work, async () => {
      const tasks = await indexTasks(root, keys.bytes, layout.read(await root.get(catalogKey)).catalog);
      return tasks.filter(({ index }) => names.includes(index));
    });
  }
}

/** Throws a `TypeError`. */
export function checkUpdater(change: unknown): void {
  checkFunction(change, 'the update callback');
}

/** Throws `ENGINE_KEY_ABSENT`. */
export function requirePresent(value: Uint8Array | undefined): Uint8Array {
  if (value !== undefined) return value;
  throw new CodedError('ENGINE_KEY_ABSENT', 'cannot update a document that does not exist');
}
