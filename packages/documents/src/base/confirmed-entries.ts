/** Index entries that are known to match their documents, so that a pass over an index decodes a document with many terms once. */
import { keyText } from '@htkv/state/internal';

/** With fewer terms, decoding the document again is cheap. */
const TERMS_MIN = 8;
const ENTRIES_MAX = 2 ** 20;

export class ConfirmedEntries {
  /** The key of the document, by the key of the entry. */
  readonly #owners = new Map<string, string>();

  /** `entryKeys` are those that the pass has yet to reach. */
  add(entryKeys: readonly Uint8Array[], key: Uint8Array): void {
    if (entryKeys.length < TERMS_MIN) return;
    const owner = keyText(key);
    for (const entryKey of entryKeys)
      if (this.#owners.size < ENTRIES_MAX) this.#owners.set(keyText(entryKey), owner);
  }

  has(entryKey: Uint8Array, key: Uint8Array): boolean {
    return this.#owners.size > 0 && this.#owners.get(keyText(entryKey)) === keyText(key);
  }

  /** Like {@link has}, and forgets the entry. */
  take(entryKey: Uint8Array, key: Uint8Array): boolean {
    return this.has(entryKey, key) && this.#owners.delete(keyText(entryKey));
  }
}
