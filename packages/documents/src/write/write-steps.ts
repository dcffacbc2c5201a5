/** The calls that write in a transaction, as steps. They keep the bytes that they are given. */
import { equalBytes } from '@htkv/state/internal';
import type { Awaitable } from '@htkv/store';
import { isPromise, whenReady } from '@htkv/store/internal';

import type { EncodedDocument } from '../base/encoded-document.ts';
import { rejectedWith } from '../base/rejected-with.ts';
import { readDocumentAhead, readTermsAhead, whenAvailable } from './read-ahead.ts';
import type { Step, WrittenKeys } from './step-queue.ts';
import type { Expiry, Revise, Revision, TransactionScope } from './transaction-scope.ts';

/** A call with an invalid argument, which fails in its place among the others. */
export function failedStep(error: unknown): Step<never> {
  return {
    run() {
      throw error;
    },
    prepare: () => true,
  };
}

/** Puts bytes, or deletes without a value. */
export class WriteStep implements Step<void> {
  readonly #scope: TransactionScope;
  readonly #key: Uint8Array;
  readonly #value: Uint8Array | undefined;
  readonly #expiry: Expiry | undefined;

  constructor(scope: TransactionScope, key: Uint8Array, value?: Uint8Array, expiry?: Expiry) {
    this.#scope = scope;
    this.#key = key;
    this.#value = value;
    this.#expiry = expiry;
  }

  run(): Awaitable<void> {
    return this.#scope.write(this.#key, this.#value, this.#expiry);
  }

  readAhead(): void {
    readForPut(this.#scope, this.#key, this.#value, true);
  }

  prepare(written: WrittenKeys): boolean {
    addTo(written, this.#scope, this.#key);
    return true;
  }
}

/** Puts a document, and results in its id. With `takenError`, its key must be absent. */
export class PutStep implements Step<unknown> {
  readonly #scope: TransactionScope;
  readonly #expiry: Expiry;
  readonly #takenError: ((id: unknown) => Error) | undefined;
  /** A promise while its schema runs. */
  #document: Awaitable<EncodedDocument>;

  constructor(
    scope: TransactionScope,
    document: Awaitable<EncodedDocument>,
    expiry: Expiry,
    takenError?: (id: unknown) => Error,
  ) {
    this.#scope = scope;
    this.#document = document;
    this.#expiry = expiry;
    this.#takenError = takenError;
  }

  // It waits with `bind`, because the variables of a closure would be allocated also when nothing has to wait.

  run(): Awaitable<unknown> {
    const document = this.#document;
    return 'then' in document ? document.then(this.#check.bind(this)) : this.#check(document);
  }

  readAhead(): void {
    whenAvailable(
      () => this.#document,
      (document) => {
        this.#document = document;
        readForPut(this.#scope, document.key, document.value, this.#takenError === undefined);
      },
    );
  }

  prepare(written: WrittenKeys): boolean {
    if ('then' in this.#document) return false;
    addTo(written, this.#scope, this.#document.key);
    return true;
  }

  #check(document: EncodedDocument): Awaitable<unknown> {
    const taken = this.#takenError && this.#scope.getEntryToWrite(document.key);
    return taken instanceof Promise ? taken.then(this.#put.bind(this, document)) : this.#put(document, taken);
  }

  #put({ id, key, value, newCopy }: EncodedDocument, taken: object | undefined): Awaitable<unknown> {
    if (taken !== undefined) throw this.#takenError!(id);
    return this.#scope.write(key, value, this.#expiry, newCopy, id);
  }
}

/** Puts all documents or none, and results in their ids. `explain` converts the error of the write. */
export class PutManyStep implements Step<unknown[]> {
  readonly #scope: TransactionScope;
  readonly #documents: Awaitable<readonly EncodedDocument[]>;
  readonly #expiry: Expiry | undefined;
  readonly #explain: (error: unknown, documents: readonly EncodedDocument[]) => unknown;

  constructor(
    scope: TransactionScope,
    documents: Awaitable<readonly EncodedDocument[]>,
    expiry: Expiry | undefined,
    explain: (error: unknown, documents: readonly EncodedDocument[]) => unknown = (error) => error,
  ) {
    this.#scope = scope;
    this.#documents = documents;
    this.#expiry = expiry;
    this.#explain = explain;
  }

  run(): Awaitable<unknown[]> {
    return whenReady(this.#documents, (documents) => {
      const ids = documents.map(({ id }) => id);
      const fail = (error: unknown): never => {
        throw this.#explain(error, documents);
      };
      try {
        return this.#scope.writeMany(documents, this.#expiry)?.then(() => ids, fail) ?? ids;
      } catch (error) {
        return fail(error);
      }
    });
  }

  readAhead(): void {
    whenAvailable(
      () => this.#documents,
      (documents) => documents.forEach(({ key, value }) => readForPut(this.#scope, key, value, true)),
    );
  }
}

/** Deletes a document, and results in whether it existed. */
export class DeleteStep implements Step<boolean> {
  readonly #scope: TransactionScope;
  readonly #key: Uint8Array;
  readonly #onAbsent: (key: Uint8Array) => Promise<void> | undefined;

  constructor(
    scope: TransactionScope,
    key: Uint8Array,
    onAbsent: (key: Uint8Array) => Promise<void> | undefined,
  ) {
    this.#scope = scope;
    this.#key = key;
    this.#onAbsent = onAbsent;
  }

  run(): Awaitable<boolean> {
    return whenReady(this.#scope.getEntryToWrite(this.#key), (entry) =>
      whenReady(entry === undefined ? this.#onAbsent(this.#key) : undefined, () =>
        this.#scope.write(this.#key, undefined, undefined, undefined, entry !== undefined),
      ),
    );
  }

  readAhead(): void {
    readDocumentAhead(this.#scope, this.#key, true);
  }

  prepare(written: WrittenKeys): boolean {
    addTo(written, this.#scope, this.#key);
    return true;
  }
}

/** Updates a document. The callbacks of a transaction run in the order of their calls, and each of them once. */
export class UpdateStep implements Step<unknown> {
  readonly documentKey: Uint8Array;
  readonly #scope: TransactionScope;
  readonly #key: Uint8Array;
  readonly #expiry: Expiry | undefined;
  #revise: Revise;
  #hasBegun = false;

  constructor(scope: TransactionScope, key: Uint8Array, revise: Revise, expiry: Expiry | undefined) {
    this.#scope = scope;
    this.#key = key;
    this.documentKey = scope.layout.documentKey(key);
    this.#revise = revise;
    this.#expiry = expiry;
  }

  run(): Awaitable<unknown> {
    this.#hasBegun = true;
    return this.#scope.update(this.#key, this.#revise, this.#expiry, this.documentKey);
  }

  /** Most updates keep their unique terms, and read no entry. */
  readAhead(): void {
    readDocumentAhead(this.#scope, this.#key, false);
  }

  prepare(written: WrittenKeys): boolean {
    const isFirst = addTo(written, this.#scope, this.#key);
    if (this.#hasBegun || !isFirst) return this.#hasBegun;
    try {
      const before = this.#scope.getEntry(this.#key);
      if (isPromise(before)) whenAvailable(() => before);
      else this.#reviseEarly(before?.value);
    } catch {
      // `run` meets the same failure.
    }
    return this.#hasBegun;
  }

  #reviseEarly(before: Uint8Array | undefined): void {
    const [scope, key, revise] = [this.#scope, this.#key, this.#revise];
    let revised: Awaitable<Revision>;
    this.#hasBegun = true;
    try {
      revised = revise(before);
    } catch (error) {
      revised = rejectedWith(error);
    }
    // A write of bytes in the same transaction is no step, and may replace the document meanwhile.
    this.#revise = (value) =>
      value === before || (value && before && equalBytes(value, before)) ? revised : revise(value);
    whenAvailable(
      () => revised,
      ({ value }) => [before, value].forEach((each) => readTermsAhead(scope, key, each)),
    );
  }
}

/** A put of a plain value reads nothing, so that it cannot conflict. */
function readForPut(
  scope: TransactionScope,
  key: Uint8Array,
  value: Uint8Array | undefined,
  mayReplace: boolean,
): void {
  if (!scope.layout.hasCatalog) return;
  readDocumentAhead(scope, key, mayReplace);
  readTermsAhead(scope, key, value);
}

/** Whether no earlier step writes this document. */
function addTo(written: WrittenKeys, { layout }: TransactionScope, key: Uint8Array): boolean {
  return written.set({ key: layout.documentKey(key) }) === undefined;
}
