/**
 * The commit thread preloads the pages of a store that was just opened, between its jobs, so the opening thread is free for
 * its first reads, and later loads the pages that reads want. If the thread dies, the next one begins again with the pages that are left.
 */
import { LeftPages } from '../log/left-pages.ts';
import { WANTED_PAGES_MAX, WantedPages } from '../log/wanted-pages.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { SegmentTable } from '../segment/segment-table.ts';
import { Word } from '../threads/shared-memory.ts';

/** The values of `Word.runnerPreload`. */
const NONE = 0;
const WANTED = 1;
const DONE = 2;

/** Bytes that are loaded in one hold of the writer lock, which takes the commit thread a millisecond to get. */
const BYTES_AT_ONCE = 4 * 1024 * 1024;
/** The pause after the lock was not free. */
const RETRY_MS = 1;

/** Asks the commit thread to preload, once. Returns whether it has yet to finish. */
export function requestPreload(words: Int32Array): boolean {
  return Atomics.compareExchange(words, Word.runnerPreload, NONE, WANTED) !== DONE;
}

export class RunnerPreload {
  readonly #words: Int32Array;
  readonly #ring: PageRing;
  readonly #segments: SegmentTable;
  readonly #wanted: WantedPages;
  readonly #pages: LeftPages;
  #work: 'preload' | 'wanted' | undefined;
  #wasLocked = false;

  /** `segments` is a table of its own, whose files are closed after each piece of work. `tryLocked` returns whether it has run its step. */
  constructor(
    words: Int32Array,
    ring: PageRing,
    segments: SegmentTable,
    tryLocked: (step: () => void) => boolean,
  ) {
    this.#words = words;
    this.#ring = ring;
    this.#segments = segments;
    this.#wanted = new WantedPages(words);
    this.#pages = new LeftPages(ring, segments, (step) => void (this.#wasLocked = !tryLocked(step)));
  }

  /** Time until the next step. */
  get waitMs(): number {
    if (!this.#isPreloadWanted && !this.#wanted.isPosted) return Infinity;
    return this.#wasLocked ? RETRY_MS : 0;
  }

  /** Reads a page, if that is wanted. Returns whether more are left. */
  step(): boolean {
    if (this.waitMs === Infinity) return false;
    if (this.#work === undefined) {
      this.#work = this.#isPreloadWanted ? 'preload' : 'wanted';
      this.#pages.begin(this.#work === 'wanted' ? this.#wanted.read() : undefined);
    }
    this.#ring.followGrowth();
    const isPreload = this.#work === 'preload';
    if (this.#pages.step(isPreload ? Math.ceil(BYTES_AT_ONCE / this.#ring.pageBytes) : WANTED_PAGES_MAX))
      return true;
    this.#work = undefined;
    for (const segment of this.#segments.list()) segment.closeFile();
    if (isPreload) Atomics.store(this.#words, Word.runnerPreload, DONE);
    else this.#wanted.finish();
    return false;
  }

  get #isPreloadWanted(): boolean {
    return Atomics.load(this.#words, Word.runnerPreload) === WANTED;
  }
}
