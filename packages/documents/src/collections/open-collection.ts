/** The calls of a collection. Each validates documents and finds their keys, and leaves the rest to indexed documents. */
import { ArgumentTypeError, CodedError, equalBytes } from '@htkv/state';
import {
  boundsOf,
  checkKnownOptions,
  checkRange,
  type Awaitable,
  type DurabilityOption,
  type ExpiryOptions,
  type StoreRange,
  type TransactionOptions,
} from '@htkv/store';
import {
  checkFunction,
  finishBeforeClose,
  isContention,
  isPromise,
  kindOf,
  warnOnce,
  whenReady,
  wholeOf,
  type AnyTransaction,
} from '@htkv/store/internal';

import { rewrite } from '../encodings/encrypted.ts';
import { pageOf, restOf, splitPage, type DocumentPage, type CursorOptions } from '../indexes/cursor.ts';
import { expiryAfter, requirePresent, type Documents } from '../indexes/indexed-store.ts';
import { checkExpiry, type Expiry } from '../indexes/transaction-writes.ts';
import type { Declaration } from './declaration.ts';
import { checkBoundsToClear, sortableId, undefinedBound, withKey, type CollectionCodec } from './keys.ts';
import { updated } from './revision.ts';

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
  #keyChecksLeft = KEY_CHECKS;
  readonly #root: object;

  constructor(documents: Documents, declaration: Declaration) {
    this.by = documents.by;
    this.#documents = documents;
    this.#declaration = declaration;
    this.#root = wholeOf(documents.store).store;
  }

  async get(key: unknown): Promise<unknown> {
    const found = this.#documents.get(key);
    if (this.#keyChecksLeft === 0 || typeof key !== 'string' || !DIGITS.test(key)) return found;
    const document = await found;
    if (document === undefined) await this.#warnOfNumericKey(Number(key));
    return document;
  }

  async getMany(keys: Iterable<unknown>): Promise<unknown[]> {
    return this.#documents.getMany(keys);
  }

  async has(key: unknown): Promise<boolean> {
    return this.#documents.has(key);
  }

  entries(range?: object): StoreRange<Keyed> {
    return this.#documents.entries(range);
  }

  keys(range?: object): StoreRange<unknown> {
    return this.#documents.keys(range);
  }

  values(range?: object): StoreRange<unknown> {
    return this.#documents.values(range);
  }

  async count(range?: object): Promise<number> {
    return this.#documents.count(range);
  }

  async page(options?: CursorOptions): Promise<DocumentPage<unknown, unknown>> {
    const { codec, store } = this.#documents;
    const { range, position } = splitPage(options);
    const { keys, reverse, signal, isEmpty } = restOf(checkRange(codec.range(range)), position);
    const limit = isEmpty ? 0 : range.limit + 1;
    const entries = await store.entries({ ...boundsOf(keys), reverse, signal, limit }).toArray();
    const found = entries.map(([key, value], at) => {
      const document = at < range.limit ? codec.decodeValue(value, key) : undefined;
      return { entryKey: key, prefixBytes: 0, key, document };
    });
    return pageOf(found, range.limit, (key) => codec.decodeKey(key));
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
      throw new ArgumentTypeError(`expected the documents to be iterable, got ${kindOf(documents)}`);
    const own = { ...this.#expiryOf(options), durability: options.durability };
    const { validate } = this.#declaration;
    const valid = Array.from(documents, (document) => {
      const each = validate(document);
      return isPromise(each) ? started(() => each) : each;
    });
    for (const [at, each] of valid.entries()) if (isPromise(each)) valid[at] = await each;
    const entries = valid.map((document): Keyed => [this.#keyOf(document, undefined), document]);
    await this.#documents.putMany(entries, own);
    return entries.map(([key]) => key);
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
    await checkBoundsToClear(indexing, range);
    return indexing.clear(bounds, own);
  }

  watch(options: object = {}): ReturnType<Documents['watch']> {
    checkKnownOptions(options, WATCH_NAMES, 'options');
    if ('key' in options && options.key === undefined) throw undefinedBound('key');
    return this.#documents.watch(options);
  }

  async transaction<Result>(
    body: (transaction: object) => Awaitable<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction');
    return this.#documents.transaction((transaction) => body(this.in(transaction)), options);
  }

  in(transaction: AnyTransaction): object {
    const documents = this.#documents;
    const { codec } = documents;
    const inner = documents.in(transaction);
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

  reencode(): Promise<number> {
    const codec = this.#documents.codec as CollectionCodec;
    return rewrite(this.#documents.indexing, async (value, key) => {
      try {
        return codec.valueToWrite(await this.#declaration.format.decode(value, true));
      } catch (error) {
        throw codec.about(error, key);
      }
    });
  }

  ready(): Promise<void> {
    return this.#documents.ready();
  }

  dropIndex(name: string): Promise<boolean> {
    return this.#documents.dropIndex(name);
  }

  verify(): ReturnType<Documents['verify']> {
    return this.#documents.verify();
  }

  repair(): ReturnType<Documents['repair']> {
    return this.#documents.repair();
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
    if ((await this.#documents.put(key, document, { ttl, expiresAt, durability, ifAbsent })) === 'applied')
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
    throw new ArgumentTypeError('expected no option key, since the collection takes keys from its documents');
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

  #updateIn(
    transaction: AnyTransaction,
    key: unknown,
    change: Updater,
    options: Expiry | undefined,
  ): unknown {
    checkFunction(change, 'the change');
    const documents = this.#documents;
    const { validate, keyOf } = this.#declaration;
    const [[bytes, own], expiry] = [this.#ownKey(key), checkExpiry(options)];
    return documents.inTurn(transaction, async (write) => {
      const entry = requirePresent(await documents.in(transaction).getEntry(own));
      const document = await updated(entry.value, change, validate);
      if (keyOf !== undefined && !equalBytes(this.#ownKey(keyOf(document))[0], bytes))
        throw new ArgumentTypeError(
          'expected the change to keep the key; to move a document, delete and put it in a transaction',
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
  return withKey(new CodedError('DOCUMENTS_EXISTS', 'a document with this key exists'), key);
}
