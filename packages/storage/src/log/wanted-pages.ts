/**
 * The pages that reads want, handed to the commit thread so that no call waits while one is read and verified. There is one list
 * at a time. It stays until it is done, so the next thread begins again if one dies.
 */
import { Word } from '../threads/shared-memory.ts';

/** They are loaded in one hold of the writer lock, which takes the commit thread a millisecond to get. */
export const WANTED_PAGES_MAX = 8;

/** An address in a page, and the offset in its segment at which the durable part of the page ends. */
export type WantedPage = readonly [address: number, end: number];

export class WantedPages {
  readonly #words: Int32Array;

  constructor(words: Int32Array) {
    this.#words = words;
  }

  get isPosted(): boolean {
    return Atomics.load(this.#words, Word.wantedPages) > 0;
  }

  /** Requires that no list {@link isPosted}. */
  post(pages: readonly WantedPage[]): void {
    this.#words.set(pages.flat(), Word.wantedPages + 1);
    Atomics.store(this.#words, Word.wantedPages, pages.length);
  }

  read(): WantedPage[] {
    return Array.from({ length: Atomics.load(this.#words, Word.wantedPages) }, (_, index) => {
      const at = Word.wantedPages + 1 + 2 * index;
      return [this.#words[at]! >>> 0, this.#words[at + 1]!];
    });
  }

  finish(): void {
    Atomics.store(this.#words, Word.wantedPages, 0);
  }
}
