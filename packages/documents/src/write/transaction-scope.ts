/** The documents of one core in a transaction, as bytes. Its writes keep the indexes. */
import {
  checkKnownOptions,
  type Awaitable,
  type StoreTransaction,
  type TransactionEntry,
  type TransactionPutOptions,
} from '@htkv/store';
import {
  all,
  ByKey,
  partInTurn,
  partOf,
  tooManyConflicts,
  whenReady,
  type TransactionHooks,
} from '@htkv/store/internal';

import type { EncodedDocument } from '../base/encoded-document.ts';
import { readEntry } from '../base/reads.ts';
import { rejectedWith } from '../base/rejected-with.ts';
import { isInSchema } from '../base/schema-scope.ts';
import {
  entryChanges,
  readReplaced,
  UNREAD,
  type DocumentChange,
  type EntryChange,
} from '../catalog/entry-changes.ts';
import type { Index, IndexLayout, KnownCatalog } from '../catalog/layout.ts';
import type { IndexRegistry } from '../maintenance/registry.ts';
import type { QuerySource } from '../read/query-source.ts';
import { StepQueue, type Step } from './step-queue.ts';

export type Expiry = Omit<TransactionPutOptions, 'system'>;

/** The new bytes of a document, and what its update resolves with. The copies save decoding for its indexes. */
export interface Revision extends Partial<Pick<DocumentChange, 'newCopy' | 'oldCopy'>> {
  readonly value: Uint8Array;
  readonly result: unknown;
  /** Replaces that of the update, if the document is new. */
  readonly expiry?: Expiry;
}

/** Gets the stored bytes, which it must not change, or `undefined` for an absent document. It may run more than once. */
export type Revise = (value: Uint8Array | undefined) => Awaitable<Revision>;

/** A {@link Revise} for any call on one key. It deletes without a value, and only reads if it returns the value that it got. */
export type Change = (
  value: Uint8Array | undefined,
) => Awaitable<Omit<Revision, 'value'> & { readonly value: Uint8Array | undefined }>;

type Stored = TransactionEntry | undefined;

const REGISTRATIONS_MAX = 100;
/** Bounds a request of `clear`. */
const DOCUMENTS_AT_ONCE = 1000;
const NO_ENTRIES: readonly EntryChange[] = [];
const EXPIRY_NAMES = ['expiresAt', 'ttl'];
export const NO_EXPIRY: Expiry = Object.freeze({});

/** Of each transaction in which a step has had to wait. */
const queues = new WeakMap<StoreTransaction, StepQueue>();

/** Catalogs that are newer than the one that a transaction has read. If it writes, it conflicts and runs again. */
const newerCatalogs = new WeakMap<StoreTransaction, Map<IndexRegistry, KnownCatalog>>();

/** For the error of an index that is not usable yet, what a transaction can wait for before it runs again. */
export const remedies: WeakMap<object, () => Promise<void>> = new WeakMap();

class ScopedWrite implements DocumentChange {
  readonly key: Uint8Array;
  readonly documentKey: Uint8Array;
  readonly after: DocumentChange['after'];
  readonly expiry: Expiry;
  readonly newCopy: unknown;
  before: Stored;
  oldCopy: unknown;

  constructor(
    key: Uint8Array,
    documentKey: Uint8Array,
    value: Uint8Array | undefined,
    expiry: Expiry,
    newCopy: unknown,
  ) {
    this.key = key;
    this.documentKey = documentKey;
    // A `ttl` ends at a time that only the transaction knows, and that differs from any stored one.
    this.after = value && { value, expiresAt: expiry.ttl === undefined ? expiry.expiresAt : -1 };
    this.expiry = expiry;
    this.newCopy = newCopy;
  }
}

export class TransactionScope implements QuerySource {
  readonly layout: IndexLayout;
  /** The transaction of the store below the view. */
  readonly whole: StoreTransaction & TransactionHooks;
  readonly #registry: IndexRegistry;

  constructor(registry: IndexRegistry, whole: StoreTransaction) {
    this.layout = registry.layout;
    this.whole = whole;
    this.#registry = registry;
  }

  /** The caller must not change the value. */
  getEntry(key: Uint8Array): Awaitable<TransactionEntry | undefined> {
    return readEntry(this.whole, this.layout.documentKey(key));
  }

  /** {@link getEntry} for a document that will be written. */
  getEntryToWrite(key: Uint8Array): Awaitable<TransactionEntry | undefined> {
    return this.#readToWrite(this.layout.documentKey(key));
  }

  value(key: Uint8Array): Awaitable<Uint8Array | undefined> {
    return whenReady(readEntry(this.whole, key), (entry) => entry?.value);
  }

  catalogFor(value: Uint8Array | undefined): KnownCatalog {
    return newerCatalogs.get(this.whole)?.get(this.#registry) ?? this.layout.read(value);
  }

  /** A transaction cannot wait for a build, so it fails with an error that has a remedy. */
  async whenComplete(known: KnownCatalog, name: string): Promise<void> {
    const { layout, whole } = this;
    const registry = this.#registry;
    if (!registry.hasLost(known)) layout.index(known, name);
    // After a `clear` of the store, any index is right about no documents.
    else if ((await whole.entries(layout.keys.range({ limit: 1 })).toArray()).length === 0)
      return this.#useCatalog(await registry.register('query'));
    const index = known.indexes.find((each) => each.name === name);
    const message = `the index ${JSON.stringify(name)} is still being built; await ready() before the transaction`;
    const error =
      index?.difference === undefined
        ? layout.indexError('DOCUMENTS_INDEX_INCOMPLETE', name, message)
        : layout.changed(index, index.difference);
    remedies.set(error, () => registry.whenComplete(known, name));
    throw error;
  }

  /**
   * Runs the steps of a transaction one after the other, so that each sees the writes of those before, and makes the
   * transaction wait for them. No promise unless a step has to wait.
   */
  inOrder<Result>(step: Step<Result>, willRead = true): Awaitable<Result> {
    const { whole } = this;
    whole.callback?.beginCall();
    const waiting = whole.waitingCalls?.(willRead);
    if (waiting === undefined) return this.#afterEarlier(step);
    const { errors } = this.layout;
    const part = partInTurn(whole, waiting, this.#afterTurn.bind(this, step) as () => Awaitable<Result>);
    return errors.collection === undefined ? part : new Proxy<Promise<Result>>(part, errors);
  }

  #afterTurn<Result>(step: Step<Result>): Awaitable<Result> {
    try {
      return this.#afterEarlier(step);
    } catch (error) {
      throw this.layout.errors.named(error);
    }
  }

  #afterEarlier<Result>(step: Step<Result>): Awaitable<Result> {
    const queue = queues.get(this.whole);
    const done = queue === undefined ? step.run() : queue.after(step);
    if (!(done instanceof Promise)) return done;
    const { errors } = this.layout;
    // Its failure may reach no caller but that of the transaction.
    const named = errors.collection === undefined ? done : done.catch(errors.rethrowNamed);
    (queue ?? this.#openQueue()).add(step, named);
    const part = partOf(this.whole, named);
    return named === done ? part : new Proxy<Promise<Result>>(part, errors);
  }

  /** Only a transaction with `readEntry` is known to keep what it has read. */
  #openQueue(): StepQueue {
    const { whole, layout } = this;
    const queue = new StepQueue(whole.readEntry !== undefined && layout.backend.local() === undefined);
    queues.set(whole, queue);
    return queue;
  }

  /** Starts a read of the program once its earlier writes have been made. Those of `keys` share their request. */
  afterWrites<Result>(read: () => Awaitable<Result>, keys: readonly Uint8Array[] = []): Awaitable<Result> {
    const waiting = this.whole.waitingCalls?.(true);
    return waiting === undefined
      ? this.#afterSteps(read, keys)
      : waiting.later(() => this.#afterSteps(read, keys));
  }

  /** {@link getEntry} for the program. */
  entryAfterWrites(key: Uint8Array): Awaitable<Stored> {
    const isFree = this.whole.waitingCalls?.(true) === undefined && !queues.has(this.whole);
    return isFree ? this.getEntry(key) : this.afterWrites(this.getEntry.bind(this, key), [key]);
  }

  #afterSteps<Result>(read: () => Awaitable<Result>, keys: readonly Uint8Array[]): Awaitable<Result> {
    const queue = queues.get(this.whole);
    if (queue === undefined || queue.isEmpty || isInSchema()) return read();
    if (queue.readsAhead) for (const key of keys) Promise.resolve(this.getEntry(key)).catch(() => undefined);
    const done = queue.after({ run: read });
    return this.whole.callback?.track(done) ?? done;
  }

  /** {@link inOrder} that returns a promise and does not throw. A failure that nothing awaits fails the transaction. */
  promiseInOrder<Result>(step: Step<Result>, willRead = true): Promise<Result> {
    let done: Awaitable<Result>;
    try {
      done = this.inOrder(step, willRead);
    } catch (error) {
      return partOf(this.whole, rejectedWith(this.layout.errors.forCaller(error)));
    }
    // `Promise.resolve(done)` would count as awaiting it.
    return done instanceof Promise ? done : Promise.resolve(done);
  }

  updateInOrder(step: Step<unknown> & { readonly documentKey: Uint8Array }): Promise<unknown> {
    this.whole.beginUpdate?.(step.documentKey);
    const done = this.promiseInOrder(step);
    this.whole.endUpdate?.();
    return done;
  }

  /** For a step. It keeps the bytes, and deletes without a value. One that fails has written nothing. */
  write<Result = void>(
    key: Uint8Array,
    value?: Uint8Array,
    expiry: Expiry = NO_EXPIRY,
    newCopy?: unknown,
    result?: Result,
  ): Awaitable<Result> {
    const written = this.#write(new ScopedWrite(key, this.layout.documentKey(key), value, expiry, newCopy));
    return written instanceof Promise ? thenResult(written, result!) : result!;
  }

  /** {@link write} for several documents, of which the last with each key counts. Uniqueness is checked for all together. */
  writeMany(documents: readonly EncodedDocument[], expiry: Expiry = NO_EXPIRY): Awaitable<void> {
    const { layout, whole } = this;
    const last = new ByKey<ScopedWrite>();
    for (const { key, value, newCopy } of documents)
      last.set(new ScopedWrite(key, layout.documentKey(key), value, expiry, newCopy));
    const writes = last.all;
    if (writes.length === 0) return undefined;
    whole.expectWrites?.(writes.length);
    if (!layout.hasCatalog) return this.#apply(writes, NO_ENTRIES);
    const catalog = readEntry(whole, layout.catalogKey, true);
    return whenReady(all<unknown>([catalog, this.#readAllReplaced(writes)]), ([stored]) =>
      this.#plan(writes, stored as Stored),
    );
  }

  /** For a step. Deletes all documents that the transaction lists in `keys`, or none, and returns their number. */
  async clear(keys: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<number> {
    const { layout, whole } = this;
    const writes: ScopedWrite[] = [];
    for await (const key of keys) {
      writes.push(new ScopedWrite(key, layout.documentKey(key), undefined, NO_EXPIRY, undefined));
      whole.expectWrites?.(writes.length);
    }
    if (writes.length === 0) return 0;
    if (!layout.hasCatalog) {
      this.#apply(writes, NO_ENTRIES);
      return writes.length;
    }
    // The documents that are likely to be needed share the request for the catalog.
    const first = writes.slice(0, layout.latest.indexes.length === 0 ? 0 : DOCUMENTS_AT_ONCE);
    const [catalog] = await Promise.all([
      readEntry(whole, layout.catalogKey, true),
      this.#readAllReplaced(first),
    ]);
    const indexes = this.#indexesIn(catalog) ?? (await this.#registered());
    if (indexes.length === 0) for (const write of writes) write.before = UNREAD;
    else
      for (let at = first.length; at < writes.length; at += DOCUMENTS_AT_ONCE)
        await this.#readAllReplaced(writes.slice(at, at + DOCUMENTS_AT_ONCE));
    await this.#index(writes, indexes);
    return writes.length;
  }

  /** For a step. Without `expiry`, the document keeps its expiry time. */
  update(
    key: Uint8Array,
    revise: Change,
    expiry: Expiry | undefined,
    documentKey: Uint8Array = this.layout.documentKey(key),
  ): Awaitable<unknown> {
    const entry = this.#readToWrite(documentKey);
    if (entry === undefined || !('then' in entry))
      return this.#revise(key, documentKey, revise, expiry, entry);
    return entry.then(this.#revise.bind(this, key, documentKey, revise, expiry));
  }

  #readAllReplaced(writes: readonly ScopedWrite[]): Awaitable<void> {
    return whenReady(
      all(writes.map(({ documentKey }) => readReplaced(this.whole, documentKey))),
      (stored) => {
        for (const [at, write] of writes.entries()) write.before = stored[at];
      },
    );
  }

  /** The write needs the catalog, which can share the request. The write reports a failure to read it. */
  #readToWrite(documentKey: Uint8Array): Awaitable<Stored> {
    const { whole, layout } = this;
    const entry = readEntry(whole, documentKey);
    if (entry instanceof Promise && layout.hasCatalog && whole.readEntry !== undefined)
      Promise.resolve(whole.readEntry(layout.catalogKey, true)).catch(() => undefined);
    return entry;
  }

  // These steps wait with `bind`, because the variables of a closure would be allocated also when nothing has to wait.

  #revise(
    key: Uint8Array,
    documentKey: Uint8Array,
    revise: Change,
    expiry: Expiry | undefined,
    before: Stored,
  ): Awaitable<unknown> {
    const revised = revise(before?.value);
    if ('then' in revised)
      return revised.then(this.#writeRevised.bind(this, key, documentKey, expiry, before));
    return this.#writeRevised(key, documentKey, expiry, before, revised);
  }

  #writeRevised(
    key: Uint8Array,
    documentKey: Uint8Array,
    given: Expiry | undefined,
    before: Stored,
    { value, result, newCopy, oldCopy, expiry = given }: Awaited<ReturnType<Change>>,
  ): Awaitable<unknown> {
    if (value === before?.value) return result;
    const write = new ScopedWrite(key, documentKey, value, expiryAfter(before, expiry), newCopy);
    write.before = before;
    write.oldCopy = oldCopy;
    const written = this.#write(write);
    return written instanceof Promise ? thenResult(written, result) : result;
  }

  #write(write: ScopedWrite): Awaitable<void> {
    if (!this.layout.hasCatalog) return this.#apply([write], NO_ENTRIES);
    const catalog = readEntry(this.whole, this.layout.catalogKey, true);
    const before = readReplaced(this.whole, write.documentKey);
    if (!(catalog instanceof Promise || before instanceof Promise))
      return this.#replace(write, catalog, before);
    return this.#replaceLater(write, catalog, before);
  }

  #replaceLater(write: ScopedWrite, catalog: Awaitable<Stored>, before: Awaitable<Stored>): Promise<void> {
    return Promise.all([catalog, before]).then((read) => this.#replace(write, ...read));
  }

  #replace(write: ScopedWrite, catalog: Stored, before: Stored): Awaitable<void> {
    // The callback of an update may have replaced the document that was copied.
    if (before?.value !== write.before?.value) write.oldCopy = undefined;
    write.before = before;
    return this.#plan([write], catalog);
  }

  /** Each write has its `before`. */
  #plan(writes: readonly ScopedWrite[], catalog: Stored): Awaitable<void> {
    const indexes = this.#indexesIn(catalog);
    if (indexes === undefined) return this.#registered().then(this.#index.bind(this, writes));
    return this.#index(writes, indexes);
  }

  #index(writes: readonly ScopedWrite[], indexes: readonly Index[]): Awaitable<void> {
    const entries = entryChanges(this.layout, this.whole, indexes, writes);
    if (!(entries instanceof Promise)) return this.#apply(writes, entries);
    queues.get(this.whole)?.prepare();
    return entries.then(this.#apply.bind(this, writes));
  }

  #indexesIn(catalog: TransactionEntry | undefined): readonly Index[] | undefined {
    const registry = this.#registry;
    const newer = newerCatalogs.get(this.whole)?.get(registry);
    return newer === undefined ? registry.indexesIn(catalog) : registry.indexesToKeep(newer);
  }

  /** The writes have the same expiry, so an invalid one fails before anything is written. */
  #apply(writes: readonly ScopedWrite[], entries: readonly EntryChange[]): void {
    for (const { documentKey, after, expiry } of writes) this.#set(documentKey, after?.value, expiry);
    const { after, expiry } = writes[0]!;
    for (const entry of entries) {
      if (entry.type === 'delete') this.#set(entry.key, undefined, NO_EXPIRY);
      else {
        // An entry that is handed to another document expires with that one.
        const { key, value, expiresAt } = entry;
        this.#set(key, value, expiresAt === after?.expiresAt ? expiry : { expiresAt });
      }
    }
  }

  #set(key: Uint8Array, value: Uint8Array | undefined, expiry: Expiry): void {
    const { whole } = this;
    if (whole.writeOwned !== undefined) whole.writeOwned(key, value, expiry);
    else if (value === undefined) whole.delete(key);
    else whole.put(key, value, expiry);
  }

  async #registered(): Promise<readonly Index[]> {
    for (let count = 0; count < REGISTRATIONS_MAX; count += 1) {
      const known = await this.#registry.register('write');
      const indexes = this.#registry.indexesToKeep(known);
      if (indexes === undefined) continue;
      this.#useCatalog(known);
      return indexes;
    }
    throw tooManyConflicts(REGISTRATIONS_MAX);
  }

  #useCatalog(known: KnownCatalog): void {
    newerCatalogs.set(this.whole, new Map(newerCatalogs.get(this.whole)).set(this.#registry, known));
  }
}

function thenResult<Result>(written: Promise<void>, result: Result): Promise<Result> {
  return written.then(() => result);
}

/** A copy of the options; undefined if they set no expiry. Throws a `TypeError`. */
export function checkExpiry(options: Expiry | undefined): Expiry | undefined {
  if (options === undefined || options === null) return undefined;
  checkKnownOptions(options, EXPIRY_NAMES, 'options');
  return expiryIn(options);
}

/** The expiry of an updated document: the given one, or else its old one, also for a `ttl` of `null`. */
export function expiryAfter(entry: Expiry | undefined, given: Expiry | undefined): Expiry {
  const isGiven = given === NO_EXPIRY || (given?.ttl ?? given?.expiresAt) !== undefined;
  return isGiven ? given! : { expiresAt: entry?.expiresAt };
}

export function expiryIn({ expiresAt, ttl }: Expiry): Expiry | undefined {
  return ttl === undefined && expiresAt === undefined ? undefined : { expiresAt, ttl };
}
