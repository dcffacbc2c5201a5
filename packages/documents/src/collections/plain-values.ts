/** The plain values of a database: a collection whose callers supply the keys. It never has indexes, so a put reads nothing first. */
import { ArgumentTypeError } from '@htkv/state';
import {
  checkKnownOptions,
  prefixed,
  type BytesLike,
  type DurabilityOption,
  type EntryInput,
  type ExpiryOptions,
  type KvReader,
  type KvStore,
  type TransactionOptions,
} from '@htkv/store';
import {
  checkFunction,
  checkIterable,
  EncodedStore,
  finishBeforeClose,
  isPromise,
  joinTransaction,
  putBatch,
  whenReady,
  wholeOf,
  type AnyTransaction,
  type PrefixedTransaction,
} from '@htkv/store/internal';

import { copyOf } from '../encodings/structured.ts';
import { Documents, expiryAfter } from '../indexes/indexed-store.ts';
import { IndexLayout } from '../indexes/layout.ts';
import { OpenLoop } from '../indexes/open-loops.ts';
import { IndexRegistry } from '../indexes/registry.ts';
import { checkExpiry, type Expiry } from '../indexes/transaction-writes.ts';
import { boundsToClear } from './bounds-to-clear.ts';
import { checkDeclaration } from './declaration.ts';
import { KeyQueries } from './key-queries.ts';
import { CollectionCodec, TERM_RANGES } from './keys.ts';
import { isPermanent, OpenCollection, untilCommitted, WRITE_NAMES, type Updater } from './open-collection.ts';
import { checkedChange } from './revision.ts';

export const PLAIN_VALUES = 'htkv.values';

/** A store that can sometimes be read synchronously. */
export interface LocalStore extends KvStore {
  /** The engine, if it is in this thread and a read would overtake no other call. */
  readonly freeEngine?: Pick<KvReader, 'getInto'> | undefined;
}

/** Allocating an array for each value would cost as much as decoding it. Above this length, a second lookup is negligible. */
const SCRATCH_BYTES = 256 * 1024;
let scratch: Uint8Array | undefined;

export class PlainValues {
  readonly store: LocalStore;
  readonly #keys: ReturnType<typeof wholeOf>['keys'];
  readonly #collection: OpenCollection;
  readonly #queries: KeyQueries;
  readonly #documents: Documents;
  /** The same documents, without the index catalog. */
  readonly #direct: EncodedStore<KvStore, unknown, unknown, unknown, unknown>;

  /** Reads and writes nothing yet. */
  constructor(store: LocalStore) {
    const declaration = checkDeclaration(PLAIN_VALUES, {});
    const { prefix, format, validate, definitions } = declaration;
    const view = prefixed(store, prefix);
    const codec = new CollectionCodec({ ...format, encode: (value) => format.encode(validate(value)) });
    this.store = store;
    this.#keys = wholeOf(view).keys;
    this.#documents = new Documents(
      new IndexRegistry(new IndexLayout(view, codec, definitions, true)),
      TERM_RANGES,
    );
    this.#collection = new OpenCollection(this.#documents, declaration);
    this.#queries = new KeyQueries(this.#documents.layout);
    this.#direct = new EncodedStore(view, codec);
  }

  async get(key: unknown): Promise<unknown> {
    const { store, codec } = this.#direct;
    const bytes = codec.key(key);
    const engine = this.store.freeEngine;
    scratch ??= new Uint8Array(SCRATCH_BYTES);
    const length = engine === undefined ? Infinity : engine.getInto(this.#keys.add(bytes), scratch);
    if (length === undefined) return undefined;
    const value = length <= scratch.length ? scratch.subarray(0, length) : await store.get(bytes);
    return value && codec.decodeValue(value, bytes);
  }

  async getMany(keys: Iterable<unknown>): Promise<unknown[]> {
    if (typeof keys === 'string')
      throw new ArgumentTypeError('getMany requires an array of keys; use get for one key');
    return this.#direct.getMany(keys);
  }

  async put(key: unknown, value: unknown, options?: ExpiryOptions): Promise<void> {
    if (this.#hasLoops) return this.putMany([[key, value]], options);
    const { codec } = this.#direct;
    const write = { key: this.#keys.add(codec.keyToWrite(key)), value: codec.valueToWrite(value) };
    await this.store.put(write.key, write.value, checkWrite(options));
    if (this.#hasLoops) OpenLoop.noteChanges([write], this.#documents.layout);
  }

  async putMany(entries: Iterable<readonly [unknown, unknown]>, options?: ExpiryOptions): Promise<void> {
    const { store, codec } = this.#direct;
    checkIterable(entries, 'entries');
    const encoded = Array.from(entries, (entry): EntryInput => {
      if (!Array.isArray(entry)) throw new ArgumentTypeError('putMany requires [key, value] pairs');
      return [codec.keyToWrite(entry[0]), codec.valueToWrite(entry[1])];
    });
    const { commands } = putBatch(encoded, checkWrite(options) ?? {}, this.#documents.indexing);
    const { existed } = await store.commit(commands, { durability: options?.durability });
    if (!this.#hasLoops) return;
    for (const [at, { key }] of commands.entries()) this.#noteWrite(key, existed[at]!);
    OpenLoop.noteChanges(this.#keys.commands(commands), this.#documents.layout);
  }

  async delete(key: unknown, options: DurabilityOption = {}): Promise<boolean> {
    checkKnownOptions(options, ['durability'], 'options');
    const { store, codec } = this.#direct;
    const bytes = codec.key(key);
    const { existed } = await store.commit([{ type: 'delete', key: bytes }], options);
    if (this.#hasLoops) OpenLoop.noteChanges([{ key: this.#keys.add(bytes) }], this.#documents.layout);
    return existed[0]!;
  }

  async update(key: unknown, change: Updater, options: ExpiryOptions = {}): Promise<unknown> {
    checkKnownOptions(options, WRITE_NAMES, 'options');
    const [own, { durability, ...expiry }] = [copyOf(key), options];
    const attempt = (): Promise<unknown> =>
      this.store.transaction((tx) => this.#updateIn(tx, own, change, expiry), { durability });
    return finishBeforeClose(this.store, untilCommitted(attempt));
  }

  entries(range?: object): ReturnType<OpenCollection['entries']> {
    return this.#collection.entries(range);
  }

  page(range?: object): ReturnType<OpenCollection['page']> {
    return this.#collection.page(range);
  }

  clear(range: object = {}, options?: DurabilityOption): Promise<number> {
    return finishBeforeClose(this.store, this.#clear(range, options && { ...options }));
  }

  async #clear(range: object, options: DurabilityOption | undefined): Promise<number> {
    const { store, codec } = this.#direct;
    const bounds = await boundsToClear(store, range, codec.range(range), true);
    return store.clear(bounds, options).finally(() => OpenLoop.noteClear(this.#documents.layout));
  }

  watch(options?: object): ReturnType<OpenCollection['watch']> {
    return this.#collection.watch(options);
  }

  async transaction<Result>(
    body: (transaction: never) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction callback');
    return this.#documents.transaction((transaction) => body(this.#in(transaction) as never), options);
  }

  /** A wrong argument throws, so that it fails the transaction even if the call is not awaited. */
  #in(transaction: AnyTransaction): object {
    const [inner, documents] = [this.#direct.in(transaction), this.#documents];
    const [{ codec }, bytes] = [documents, joinTransaction(documents.store, transaction)];
    return {
      // Other stores find the transaction among its members.
      ...inner,
      entries: (range?: object) => this.#queries.in(bytes).entries(range),
      put: (key: unknown, value: unknown, options?: Expiry) => {
        const [ownKey, ownValue, expiry] = [
          codec.keyToWrite(key),
          codec.valueToWrite(value),
          checkExpiry(options),
        ];
        const written = documents.inTurn(transaction, () => {
          bytes.put(ownKey, ownValue, isPermanent(expiry) ? {} : expiry);
          this.#noteChangeIn(transaction, ownKey);
          // A read of the transaction could make it conflict.
          return this.#hasLoops
            ? whenReady(documents.store.has(ownKey), (existed) => this.#noteWrite(ownKey, existed))
            : undefined;
        });
        // `Promise.resolve(written)` would count as awaiting it, and its failure would not fail the transaction.
        return written ?? Promise.resolve();
      },
      update: (key: unknown, change: Updater, options?: Expiry) =>
        this.#updateIn(transaction, copyOf(key), change, checkExpiry(options)),
      delete: (key: unknown) => {
        const own = copyOf(key);
        return documents.inTurn(transaction, async () => {
          const wasPresent = await inner.has(own);
          inner.delete(own);
          this.#noteChangeIn(transaction, codec.key(own));
          return wasPresent;
        });
      },
    };
  }

  get #hasLoops(): boolean {
    return OpenLoop.areAnyOver(this.#documents.layout);
  }

  /** Keeps a new key out of the loops that are running. */
  #noteWrite(key: BytesLike, existed: boolean): void {
    if (!existed) OpenLoop.noteWrite(this.#documents.layout, this.store, key as Uint8Array, () => []);
  }

  /** For the loops in a transaction. The others learn of its writes when it commits. */
  #noteChangeIn(transaction: AnyTransaction, key: BytesLike): void {
    if (!this.#hasLoops) return;
    const { whole } = joinTransaction(this.#documents.store, transaction) as PrefixedTransaction;
    OpenLoop.noteChanges([{ key: this.#keys.add(key) }], this.#documents.layout, whole);
  }

  #updateIn(transaction: AnyTransaction, key: unknown, change: Updater, expiry: Expiry): unknown {
    checkFunction(change, 'the update callback');
    const inner = this.#direct.in(transaction);
    return this.#documents.inTurn(transaction, async () => {
      const entry = await inner.getEntry(key);
      const value = checkedChange(entry?.value, change);
      if (value === undefined || isPromise(value)) {
        Promise.resolve(value).catch(() => undefined);
        throw new ArgumentTypeError(
          'the update callback must return the new value synchronously; use a transaction to await or delete',
        );
      }
      if (this.#hasLoops) this.#noteWrite(this.#direct.codec.key(key), entry !== undefined);
      inner.put(key, value, isPermanent(expiry) ? {} : expiryAfter(entry ?? {}, expiry));
      if (this.#hasLoops) this.#noteChangeIn(transaction, this.#direct.codec.key(key));
      return value;
    });
  }
}

function checkWrite(options: ExpiryOptions | undefined): ExpiryOptions | undefined {
  if (options === undefined) return undefined;
  checkKnownOptions(options, WRITE_NAMES, 'options');
  return isPermanent(options) ? { durability: options.durability } : options;
}
