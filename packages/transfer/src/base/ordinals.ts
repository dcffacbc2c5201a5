/** Checks the numbers that an export gives to the entries of each collection and queue, which show whether one is missing. */
import { managedFolderOf } from '@htkv/store/internal';

import { tooLarge, type HeapLimits } from './heap-limits.ts';

/** The part of an entry that gives its position. */
interface Numbered {
  readonly key: Uint8Array;
  readonly ordinal?: number | undefined;
  readonly total?: number | undefined;
}

/** Sums, because the entries of a folder may come in any order. */
interface Tally {
  entries: number;
  sum: number;
  total: number;
}

export class Ordinals {
  readonly #folders = new Map<string, Tally>();
  #nameBytes = 0;

  /** The prefixes of the folders whose ordinals show that entries are missing or were added. Valid after the last entry. */
  get broken(): string[] {
    return [...this.#folders]
      .filter(
        ([, { entries, sum, total }]) => sum > 0 && (entries !== total || sum !== (total * (total + 1)) / 2),
      )
      .map(([folder]) => folder);
  }

  /** False for CSV, and for exports by a server or an earlier release. */
  isNumbered(folder: string): boolean {
    return (this.#folders.get(folder)?.sum ?? 0) > 0;
  }

  /** Throws `MalformedFile` if the folders exceed `limits`. */
  add({ key, ordinal, total = 0 }: Numbered, limits: HeapLimits): void {
    const folder = managedFolderOf(key);
    if (folder === undefined) return;
    let tally = this.#folders.get(folder);
    if (tally === undefined) {
      this.#folders.set(folder, (tally = { entries: 0, sum: 0, total: 0 }));
      this.#nameBytes += key.length;
      if (!limits.fits(this.#nameBytes, this.#folders.size))
        throw tooLarge('the list of collections and queues', 'split the file').at(
          `folder ${this.#folders.size}`,
        );
    }
    tally.entries += 1;
    if (ordinal === undefined) return;
    tally.sum += ordinal;
    tally.total = Math.max(tally.total, total);
  }
}
