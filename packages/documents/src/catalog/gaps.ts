/** The documents that a failed build has left out of an index. All others have their entries, so a write checks only these. */
import { keyText } from '@htkv/state/internal';

export class IndexGaps {
  /** The keys of the documents whose terms are unknown, by their text. */
  readonly unreadable: Map<string, Uint8Array> = new Map();
  readonly #duplicates = new Map<string, Uint8Array[]>();

  /** With `entryKey`, the document is a duplicate of the one that has this entry. */
  add(key: Uint8Array, entryKey: Uint8Array | undefined): void {
    if (entryKey === undefined) return void this.unreadable.set(keyText(key), key);
    const keys = this.#duplicates.get(keyText(entryKey)) ?? [];
    keys.push(key);
    this.#duplicates.set(keyText(entryKey), keys);
  }

  /** The keys of the documents that had the terms of this entry when the build passed them. */
  duplicatesOf(entryKey: Uint8Array): readonly Uint8Array[] {
    if (this.#duplicates.size === 0) return [];
    return this.#duplicates.get(keyText(entryKey)) ?? [];
  }
}
