/** What reads fetch, whether a local store has lent it or any store has returned it as arrays, and how it becomes their results. */
import { endOf, keptFrom, keyFrom, sourceOf, startOf, viewOf, type Copied } from '../base/copies.ts';
import { cursorOf, type DocumentPage } from '../base/cursor.ts';
import type { IndexLayout } from '../catalog/layout.ts';
import type { KvStore, StoreTransaction } from '@htkv/store';
import type { TransactionHooks } from '@htkv/store/internal';

/** A document that was read in place. Any other is copied, since `migrate` must not run inside the engine. */
export class Decoded {
  readonly document: unknown;

  constructor(document: unknown) {
    this.document = document;
  }
}

/** A stored value. */
export type Fetched = Decoded | Copied;

export interface UniqueEntry {
  readonly catalog: Uint8Array | undefined;
  readonly key: Copied | undefined;
  readonly value: Fetched | undefined;
}

/** Consecutive entries of an index, and their documents. */
export interface IndexBatch {
  /** Undefined also if it was not asked for. */
  readonly catalog: Uint8Array | undefined;
  readonly entries: readonly Copied[];
  /** The key of each document is the rest of one of these, from its start on. */
  readonly keys: readonly Copied[];
  readonly keyStarts: readonly number[];
  readonly values: readonly (Fetched | undefined)[];
}

/** For `terms`, their bytes take the place of a document. */
export type ResultForm = 'entries' | 'keys' | 'values' | 'terms' | 'page' | 'count';

/** The results of one query. The key of a document is the rest of `key` from `keyStart` on. */
export class Results {
  readonly form: ResultForm;
  readonly items: unknown[] = [];
  count = 0;
  /** How many more documents it returns. */
  wanted: number;
  readonly #layout: IndexLayout;
  /** The size of a page, whose query reads one result more to find out whether another page follows. */
  readonly #size: number;
  readonly #keys: unknown[] = [];
  #cursor = '';

  constructor(layout: IndexLayout, form: ResultForm, size: number = Number.POSITIVE_INFINITY) {
    this.#layout = layout;
    this.form = form;
    this.#size = size;
    this.wanted = form === 'keys' ? 0 : size;
  }

  /** For a query that starts over. */
  fresh(): Results {
    return new Results(this.#layout, this.form, this.#size);
  }

  get page(): DocumentPage<unknown, unknown> {
    const { items } = this;
    return this.count > this.#size
      ? { items, keys: this.#keys, cursor: this.#cursor }
      : { items, keys: this.#keys };
  }

  decode(value: Copied, key: Copied, keyStart: number): unknown {
    return this.#layout.decodeShared(viewOf(value), keptFrom(key, keyStart));
  }

  /** The rest of `entry` after its prefix is the result's position in its range. */
  add(document: unknown, key: Copied, keyStart: number, entry: Copied, prefixBytes: number): void {
    const { form, items } = this;
    this.count += 1;
    this.wanted -= 1;
    if (form === 'page') {
      if (this.count > this.#size) return;
      if (this.count === this.#size)
        this.#cursor = cursorOf(sourceOf(entry), startOf(entry) + prefixBytes, endOf(entry));
      items.push(document);
      this.#keys.push(this.#keyOf(key, keyStart));
    } else if (form === 'entries') items.push([this.#keyOf(key, keyStart), document]);
    else if (form === 'values') items.push(document);
    else if (form === 'keys') items.push(this.#keyOf(key, keyStart));
    // A collection encodes terms as it does keys.
    else if (form === 'terms') items.push(this.#keyOf(document as Uint8Array, 0));
  }

  #keyOf(key: Copied, start: number): unknown {
    const { codec } = this.#layout;
    try {
      if (codec.inPlace !== undefined) return keyFrom(key, start);
    } catch {
      // `decodeKey` reports it.
    }
    return codec.decodeKey(keptFrom(key, start));
  }
}

/** What a scan reads: the store below the view, a held state of it, or a transaction. Keys include the prefix of the view. */
export type Reader = KvStore | (StoreTransaction & TransactionHooks);
