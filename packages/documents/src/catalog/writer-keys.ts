/** Whether a program may write the documents of a collection that is, or may be, encrypted. */
import { CodedError } from '@htkv/state';

import type { IndexCatalog } from './catalog.ts';

export class WriterKeys {
  /** Set if stored documents need another key. It counts until the catalog names the keys. */
  hasForeignDocuments = false;
  readonly #ids: readonly string[];

  /** `ids` begin with the key that the program writes with. */
  constructor(ids: readonly string[] = []) {
    this.#ids = ids;
  }

  /** Throws `CRYPTO_KEY_UNKNOWN`. */
  requireFit(catalog: IndexCatalog): void {
    if (this.#fits(catalog)) return;
    throw new CodedError(
      'CRYPTO_KEY_UNKNOWN',
      'writing requires the master key with which the collection is encrypted; pass it as encryption.masterKey, or under reading beside a new one',
    );
  }

  /** The catalog with the key that the program writes with. Undefined if nothing changes, or it may not write. */
  addedTo(catalog: IndexCatalog): IndexCatalog | undefined {
    const [{ keyIds = [] }, [writing]] = [catalog, this.#ids];
    if (writing === undefined || keyIds.includes(writing) || !this.#fits(catalog)) return undefined;
    return { ...catalog, keyIds: [...keyIds, writing] };
  }

  #fits({ keyIds }: IndexCatalog): boolean {
    return keyIds?.some((id) => this.#ids.includes(id)) ?? !this.hasForeignDocuments;
  }
}
