/** The calls of a collection. Each validates documents and finds their keys, and leaves the rest to indexed documents. */
import { ArgumentTypeError, CodedError, equalBytes, errorCode } from '@htkv/state';
import {
  checkKnownOptions,
  checkReleasedOptions,
  keyBytes,
  valueBytes,
  type Awaitable,
  type BytesLike,
  type DurabilityOption,
  type ExpiryOptions,
  type TransactionOptions,
} from '@htkv/store';
import {
  checkFunction,
  checkIterable,
  finishBeforeClose,
  isContention,
  isPromise,
  joinTransaction,
  kindOf,
  MappedWatch,
  setCommand,
  warnOnce,
  whenReady,
  type AnyTransaction,
} from '@htkv/store/internal';

import { copyOf } from '../encodings/structured.ts';
import type { DocumentPage, CursorOptions } from '../indexes/cursor.ts';
import type { QueryResults } from '../indexes/document-index.ts';
import { isMigrationFailure } from '../indexes/failed-migrations.ts';
import { expiryAfter, requirePresent, type Documents } from '../indexes/indexed-store.ts';
import { checkExpiry, type Expiry } from '../indexes/transaction-writes.ts';
import { boundsToClear } from './bounds-to-clear.ts';
import type { Declaration } from './declaration.ts';
import { KeyQueries } from './key-queries.ts';
import { sortableId, undefinedBound, withKey } from './keys.ts';
import { Maintenance } from './maintenance.ts';
import { migrated, updated } from './revision.ts';
import { WITHOUT_SCHEMA } from './schema.ts';

export type Updater = (document: unknown) => unknown;
type Keyed = [key: unknown, document: unknown];

interface DocumentOptions extends ExpiryOptions {
  readonly key?: unknown;
}

/** How many misses of a key such as '1' cost a second read, which looks for the number. */
const KEY_CHECKS = 8;
const DIGITS = /^\d{1,15}$/;

const EXPIRY_NAMES = ['ttl', 'expiresAt'];
export const WRITE_NAMES: readonly string[] = [...EXPIRY_NAMES, 'durability'];
const PUT_NAMES = [...WRITE_NAMES, 'key'];
const WATCH_NAMES = [
  'key',
  'gt',
  'gte',
  'lt',
  'lte',
  'prefix',
  'startsWith',
  'since',
  'signal',
  'persistent',
  'expiry',
];

export class OpenCollection {
  readonly by: Documents['by'];
  readonly #documents: Documents;
  readonly #declaration: Declaration;
  readonly #queries: KeyQueries;
  readonly #maintenance: Maintenance;
  #keyChecksLeft = KEY_CHECKS;
  readonly #root: object;

  constructor(documents: Documents, declaration: Declaration) {
    this.by = documents.by;
    this.#documents = documents;
    this.#declaration = declaration;
    this.#queries = new KeyQueries(documents.layout);
    this.#maintenance = new Maintenance(documents, declaration);
    this.#root = documents.layout.root;
  }

  async get(key: unknown): Promise<unknown> {
    const { codec, store } = this.#documents;
    const bytes = codec.key(key);
    const found = whenReady(store.get(bytes), (value) => value && codec.decodeValue(value, bytes));
    if (this.#keyChecksLeft === 0 || typeof key !== 'string' || !DIGITS.test(key)) return found;
    const document = await found;
    if (document === undefined) await this.#warnOfNumericKey(Number(key));
    return document;
  }

  async getMany(keys: Iterable<unknown>): Promise<unknown[]> {
    const { codec, store } = this.#documents;
    checkIterable(keys, 'keys');
    const all = Array.from(keys, (key) => codec.key(key));
    return (await store.getMany(all)).map((value, at) => value && codec.decodeValue(value, all[at]));
  }

  async has(key: unknown): Promise<boolean> {
    return this.#documents.has(key);
  }

  entries(range?: object): QueryResults<Keyed> {
    return this.#queries.entries(range);
  }

  keys(range?: object): QueryResults<unknown> {
    return this.#queries.keys(range);
  }

  values(range?: object): QueryResults<unknown> {
    return this.#queries.values(range);
  }

  async count(range?: object): Promise<number> {
    return this.#queries.count(range);
  }

  async page(options?: CursorOptions): Promise<DocumentPage<unknown, unknown>> {
    return this.#queries.page(options);
  }

  put(document: unknown, options?: DocumentOptions): Promise<unknown> {
    return finishBeforeClose(this.#root, this.#put(document, options, false));
  }

  add(document: unknown, options?: DocumentOptions): Promise<unknown> {
    return finishBeforeClose(this.#root, this.#put(document, options, true));
  }

  putMany(documents: Iterable<unknown>, options?: ExpiryOptions): Promise<unknown[]> {
    return finishBeforeClose(this.#root, this.#putMany(documents, options));
  }

  update(key: unknown, change: Updater, options?: ExpiryOptions): Promise<unknown> {
    return finishBeforeClose(this.#root, this.#update(key, change, options));
  }

  clear(range?: object, options?: DurabilityOption): Promise<number> {
    return finishBeforeClose(this.#root, this.#clear(range, options));
  }

  async #putMany(documents: Iterable<unknown>, options: ExpiryOptions = {}): Promise<unknown[]> {
    checkKnownOptions(options, WRITE_NAMES, 'options');
    if (typeof documents !== 'object' || typeof documents?.[Symbol.iterator] !== 'function')
      throw new ArgumentTypeError(`the documents must be iterable, received ${kindOf(documents)}`);
    const own = { ...this.#expiryOf(options), durability: options.durability };
    const { codec, indexing } = this.#documents;
    const given = Array.from(documents, (document, position) => {
      const fail = (error: unknown): never => this.#failAt(error, document, position);
      try {
        const valid = this.#declaration.validate(document);
        return { fail, valid: isPromise(valid) ? started(() => valid) : valid };
      } catch (error) {
        return fail(error);
      }
    });
    const [keys, entries] = [[] as unknown[], [] as [BytesLike, BytesLike][]];
    for (const { valid, fail } of given) {
      try {
        const document = isPromise(valid) ? await valid : valid;
        keys.push(this.#keyOf(document, undefined));
        entries.push([codec.keyToWrite(keys.at(-1)), codec.valueToWrite(document)]);
      } catch (error) {
        fail(error);
      }
    }
    await indexing.putMany(entries, own);
    return keys;
  }

  /** Names the document of a `putMany` that `error` concerns. */
  #failAt(error: unknown, document: unknown, position: number): never {
    if (!/^(?:DOCUMENTS|VALIDATION)_/.test(errorCode(error) ?? '')) throw error;
    const { message, details } = error as CodedError;
    Object.assign(error as Error, {
      message: `${message} (position ${position} of putMany)`,
      details: { ...details, position },
    });
    try {
      withKey(error as Error, this.#declaration.keyOf?.(document));
    } catch {
      // An invalid document may have no key.
    }
    throw error;
  }

  async #update(key: unknown, change: Updater, options: ExpiryOptions = {}): Promise<unknown> {
    checkKnownOptions(options, WRITE_NAMES, 'options');
    const { durability, ...expiry } = options;
    const [, own] = this.#ownKey(key);
    return untilCommitted(() =>
      this.#documents.transaction((tx) => this.#updateIn(tx, own, change, expiry), { durability }),
    );
  }

  async delete(key: unknown, options: DurabilityOption = {}): Promise<boolean> {
    checkKnownOptions(options, ['durability'], 'options');
    return (await this.#documents.commit([{ type: 'delete', key }], options)).existed[0]!;
  }

  async #clear(range: object = {}, options?: DurabilityOption): Promise<number> {
    const { codec, indexing } = this.#documents;
    const [bounds, own] = [codec.range(range), options && { ...options }];
    const [checked] = await Promise.all([
      boundsToClear(indexing, range, bounds),
      this.#queries.checkPrefix(range),
    ]);
    return indexing.clear(checked, own);
  }

  watch(options: object = {}): ReturnType<Documents['watch']> {
    checkKnownOptions(options, WATCH_NAMES, 'options');
    if ('key' in options && options.key === undefined) throw undefinedBound('key');
    void this.#queries.checkPrefix(options);
    const { codec, layout, store } = this.#documents;
    const { key: only, ...bounds } = options as { readonly key?: unknown };
    const changes = store.watch({
      ...codec.bounds(bounds),
      key: only === undefined ? undefined : codec.key(only),
    });
    return new MappedWatch(changes, (change) => {
      const key = codec.decodeKey(change.key);
      if (change.type !== 'set') return { ...change, key };
      try {
        return { ...change, key, value: codec.decodeValue(change.value, change.key) };
      } catch (error) {
        if (!isMigrationFailure(error)) throw error;
        layout.skipWarnings.report(change.key, error);
        return undefined;
      }
    });
  }

  async transaction<Result>(
    body: (transaction: object) => Awaitable<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction callback');
    return this.#documents.transaction((transaction) => body(this.in(transaction)), options);
  }

  in(transaction: AnyTransaction): object {
    const documents = this.#documents;
    const { codec } = documents;
    const inner = documents.in(transaction);
    const queries = this.#queries.in(joinTransaction(documents.store, transaction));
    const put = (given: unknown, options: DocumentOptions | undefined = {}, isNew: boolean): unknown => {
      checkKnownOptions(options, [...EXPIRY_NAMES, 'key'], 'options');
      const [expiry, keyOption] = [this.#expiryOf(options), options.key];
      const encoded = started(() =>
        whenReady(this.#declaration.validate(given), (document) => {
          const key = this.#keyOf(document, keyOption);
          return { key, bytes: codec.key(key), value: codec.valueToWrite(document) };
        }),
      );
      return documents.inTurn(transaction, async (write) => {
        const { key, bytes, value } = await encoded;
        if (isNew && (await inner.has(key))) throw exists(key);
        await write(bytes, value, expiry);
        return key;
      });
    };
    return {
      // Other stores find the transaction among its members.
      ...inner,
      entries: (range?: object) => queries.entries(range),
      keys: (range?: object) => queries.keys(range),
      values: (range?: object) => queries.values(range),
      count: (range?: object) => queries.count(range),
      clear: (range: object = {}) => {
        const [bounds, own] = [codec.range(range), copyOf(range) as object];
        return documents.inTurn(transaction, async (write) => {
          const keys = await queries.reader.keys(await boundsToClear(queries.reader, own, bounds)).toArray();
          for (const key of keys) await write(key);
          return keys.length;
        });
      },
      put: (document: unknown, options?: DocumentOptions) => put(document, options, false),
      add: (document: unknown, options?: DocumentOptions) => put(document, options, true),
      update: (key: unknown, change: Updater, options?: Expiry) =>
        this.#updateIn(transaction, key, change, options),
      delete: (key: unknown) => {
        const [bytes, own] = this.#ownKey(key);
        return documents.inTurn(transaction, async (write) => {
          const wasPresent = await inner.has(own);
          await write(bytes);
          return wasPresent;
        });
      },
    };
  }

  async reencode(options?: { readonly applySchema?: boolean }): Promise<number> {
    checkReleasedOptions(options, 'reencode', { known: ['applySchema'] });
    const { applySchema = false } = options ?? {};
    if (typeof applySchema !== 'boolean')
      throw new ArgumentTypeError(`applySchema must be a boolean, received ${kindOf(applySchema)}`);
    return this.#maintenance.reencode(applySchema);
  }

  ready(): Promise<void> {
    return this.#documents.ready();
  }

  dropIndex(name: string): Promise<boolean> {
    return this.#documents.dropIndex(name);
  }

  async verify(): ReturnType<Documents['verify']> {
    return this.#maintenance.withDocumentFaults(await this.#documents.verify());
  }

  async repair(): ReturnType<Documents['repair']> {
    const { repaired, faults } = await this.#documents.repair();
    return { repaired, faults: await this.#maintenance.withDocumentFaults(faults) };
  }

  keyOf(error: unknown): unknown {
    return this.#documents.keyOf(error);
  }

  async #put(given: unknown, options: DocumentOptions | undefined = {}, ifAbsent: boolean): Promise<unknown> {
    checkKnownOptions(options, PUT_NAMES, 'options');
    const { durability, key: keyOption } = options;
    const { ttl, expiresAt } = this.#expiryOf(options);
    const valid = this.#declaration.validate(given);
    const document = isPromise(valid) ? await valid : valid;
    const key = this.#keyOf(document, keyOption);
    const { codec, indexing } = this.#documents;
    // The codec's bytes are new, so they need no copy.
    const command = setCommand(
      indexing,
      keyBytes(codec.keyToWrite(key)),
      valueBytes(codec.valueToWrite(document)),
      { ttl, expiresAt, durability, ifAbsent },
    );
    if (
      (await indexing.commitOwned([command], durability === undefined ? {} : { durability })).outcomes[0] ===
      'applied'
    )
      return key;
    throw exists(key);
  }

  async #warnOfNumericKey(key: number): Promise<void> {
    if (this.#keyChecksLeft === 0) return;
    this.#keyChecksLeft -= 1;
    // A failure to read another key must not fail the caller's read.
    if (!(await this.has(key).catch(() => false))) return;
    warnOnce(
      'HTKV_KEY_TYPE',
      'get() found nothing for a string key, but the same key exists as a number; convert it with Number(key)',
    );
  }

  #keyOf(document: unknown, given: unknown): unknown {
    const { keyOf } = this.#declaration;
    if (keyOf === undefined) return given === undefined ? sortableId() : given;
    if (given === undefined) return keyOf(document);
    throw new ArgumentTypeError(
      'the key option cannot be used, because this collection derives keys from its documents',
    );
  }

  /** Its bytes, and a copy. */
  #ownKey(key: unknown): [bytes: Uint8Array, key: unknown] {
    const bytes = this.#documents.codec.key(key) as Uint8Array;
    return [bytes, typeof key === 'object' ? this.#documents.codec.decodeKey(bytes) : key];
  }

  #expiryOf({ ttl, expiresAt }: Expiry): Expiry {
    if (isPermanent({ ttl, expiresAt })) return {};
    return { ttl: ttl === undefined && expiresAt === undefined ? this.#declaration.ttl : ttl, expiresAt };
  }

  /** If the schema refuses the result of `migrate`, the change gets that result, so that it can correct the document. */
  #changed(value: Uint8Array, key: Uint8Array, change: Updater): unknown {
    const { format, validate } = this.#declaration;
    try {
      return updated(this.#documents.codec.decodeValue(value, key), change, validate);
    } catch (error) {
      if (
        !isMigrationFailure(error) ||
        errorCode(error) !== 'DOCUMENTS_INVALID' ||
        validate === WITHOUT_SCHEMA
      )
        throw error;
      const { document, version } = format.stored(value);
      return migrated(document, (old) => change(format.migrate!(old, version)), validate, true);
    }
  }

  #updateIn(
    transaction: AnyTransaction,
    key: unknown,
    change: Updater,
    options: Expiry | undefined,
  ): unknown {
    checkFunction(change, 'the update callback');
    const documents = this.#documents;
    const { keyOf } = this.#declaration;
    const [[bytes], expiry] = [this.#ownKey(key), checkExpiry(options)];
    return documents.inTurn(transaction, async (write) => {
      const entry = requirePresent(await joinTransaction(documents.store, transaction).getEntry(bytes));
      const document = await this.#changed(entry.value, bytes, change);
      if (keyOf !== undefined && !equalBytes(this.#ownKey(keyOf(document))[0], bytes))
        throw new ArgumentTypeError(
          "update cannot change a document's key; to move the document, delete and put it in a transaction",
        );
      await write(
        bytes,
        documents.codec.valueToWrite(document),
        isPermanent(expiry) ? {} : expiryAfter(entry, expiry),
      );
      return document;
    });
  }
}

/** Repeats a transaction that has used up its attempts. As with the `update` of a store, another writer has made progress each time. */
export async function untilCommitted<Result>(transaction: () => Promise<Result>): Promise<Result> {
  for (;;) {
    try {
      return await transaction();
    } catch (error) {
      if (!isContention(error)) throw error;
    }
  }
}

/** Runs `work` now, for a caller who awaits its result later. */
function started<Result>(work: () => Awaitable<Result>): Promise<Result> {
  const result = new Promise<Result>((resolve) => resolve(work()));
  result.catch(() => undefined);
  return result;
}

export function isPermanent({ ttl, expiresAt }: Expiry): boolean {
  return ttl === Number.POSITIVE_INFINITY && expiresAt === undefined;
}

function exists(key: unknown): Error {
  return withKey(
    new CodedError('DOCUMENTS_EXISTS', 'a document with this key already exists; use put() to replace it'),
    key,
  );
}
