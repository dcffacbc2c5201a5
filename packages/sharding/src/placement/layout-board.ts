/**
 * What the threads of a sharded store have in common, in shared memory: the layout, the writers that use it, and which
 * batches over several shards were begun.
 *
 * ```
 * 32-bit words | layout | run | batch slots | synced layout | turns, 2 | ... | 16 for each shard: writers, by parity of the layout | mark |
 * ```
 *
 * A write is counted in its shard from before it reads the layout until it was applied. So the thread that
 * has changed the layout waits until the count of the layout before is zero: then no write uses that any more.
 */
import { realTime } from '@htkv/store/internal';

import { Layout, SHARDS_MAX } from './layout.ts';

const LAYOUT = 0;
const RUN = 1;
const SLOTS = 2;
const SYNCED_LAYOUT = 3;
/** The index of the turn counter, in words of 64 bits. */
const TURNS = 2;

/** A cache line, so that threads that write to different shards do not share one. */
const WORDS_PER_SHARD = 16;
const MARK = 2;

/** The bits of a mark: a thread is writing a batch to the shard, and the shard may lack its part of an earlier one. */
const RUNNING = 1;
const UNFINISHED = 2;

/** How long a reader waits for a running batch without a lock. After that, its thread may have died. */
const RUNNING_MS_MAX = 1000;

/** A write lasts a minute at most: its thread waits no longer for the lock of a shard. */
const WRITE_MS_MAX = 65_000;

export class LayoutBoard {
  readonly memory: SharedArrayBuffer;
  readonly #words: Int32Array;
  readonly #longWords: BigInt64Array;
  #layout: Layout;

  constructor(memory: SharedArrayBuffer) {
    this.memory = memory;
    this.#words = new Int32Array(memory);
    this.#longWords = new BigInt64Array(memory);
    this.#layout = new Layout(this.#words[LAYOUT]!);
  }

  /** `run` distinguishes the batches of this opening from those of earlier ones, whose slots are below `firstSlot`. */
  static create(layout: Layout, run: number, firstSlot = 0): LayoutBoard {
    const memory = new SharedArrayBuffer((1 + SHARDS_MAX) * WORDS_PER_SHARD * Int32Array.BYTES_PER_ELEMENT);
    const words = new Int32Array(memory);
    words[LAYOUT] = layout.word;
    words[SYNCED_LAYOUT] = layout.word;
    words[RUN] = run;
    words[SLOTS] = firstSlot;
    return new LayoutBoard(memory);
  }

  get layout(): Layout {
    const word = Atomics.load(this.#words, LAYOUT);
    if (word !== this.#layout.word) this.#layout = new Layout(word);
    return this.#layout;
  }

  get run(): number {
    return Atomics.load(this.#words, RUN);
  }

  /** A number that no other batch slot of this run has. */
  newSlot(): number {
    return Atomics.add(this.#words, SLOTS, 1);
  }

  /** The last result of {@link nextTurn}. */
  get turn(): number {
    return Number(Atomics.load(this.#longWords, TURNS));
  }

  /** A number that is higher than all before it in this run. */
  nextTurn(): number {
    return Number(Atomics.add(this.#longWords, TURNS, 1n)) + 1;
  }

  /**
   * Registers a write under the current layout, which stays in use until {@link leave}. `shardOf` returns the
   * shard in which the write is counted.
   */
  enter(shardOf: (layout: Layout) => number): LayoutWriter {
    for (;;) {
      const { layout } = this;
      const shard = shardOf(layout);
      const word = wordsOf(shard) + layout.parity;
      Atomics.add(this.#words, word, 1);
      if (Atomics.load(this.#words, LAYOUT) === layout.word) return { layout, shard, word };
      Atomics.sub(this.#words, word, 1);
    }
  }

  leave({ word }: LayoutWriter): void {
    Atomics.sub(this.#words, word, 1);
  }

  /**
   * Changes the layout, and resolves when no write uses the previous one. The count of a thread that has died
   * in a write is given up after a minute.
   */
  async change(layout: Layout): Promise<void> {
    const before = this.layout;
    Atomics.store(this.#words, LAYOUT, layout.word);
    const deadline = realTime.now() + WRITE_MS_MAX;
    for (let shard = 0; shard < SHARDS_MAX; shard += 1) {
      const word = wordsOf(shard) + before.parity;
      while (Atomics.load(this.#words, word) > 0 && realTime.now() < deadline) {
        await realTime.sleep(1);
      }
      // Other writers may be leaving right now, so the remainder is subtracted instead of storing zero.
      const left = Atomics.load(this.#words, word);
      if (realTime.now() >= deadline && left > 0) Atomics.sub(this.#words, word, left);
    }
  }

  /** Whether all writes that used an earlier layout are on disk. */
  isSynced({ word }: Layout): boolean {
    return Atomics.load(this.#words, SYNCED_LAYOUT) === word;
  }

  markSynced({ word }: Layout): void {
    Atomics.store(this.#words, SYNCED_LAYOUT, word);
  }

  /** Whether the shard may lack its part of a batch that another shard has. */
  isMarked(shard: number): boolean {
    return Atomics.load(this.#words, wordsOf(shard) + MARK) !== 0;
  }

  /** Whether a batch was begun in the shard, and has not ended. */
  isRunning(shard: number): boolean {
    return (Atomics.load(this.#words, wordsOf(shard) + MARK) & RUNNING) !== 0;
  }

  /** Blocks while other threads write batches to the shard. It takes no lock, since the caller may hold that of another shard. */
  waitForBatch(shard: number): void {
    const word = wordsOf(shard) + MARK;
    for (let mark = Atomics.load(this.#words, word); (mark & RUNNING) !== 0;) {
      if (Atomics.wait(this.#words, word, mark, RUNNING_MS_MAX) === 'timed-out') return;
      mark = Atomics.load(this.#words, word);
    }
  }

  /** Like the next two, it requires that nothing else writes to the shard. */
  beginBatch(shard: number): void {
    Atomics.or(this.#words, wordsOf(shard) + MARK, RUNNING);
  }

  endBatch(shard: number, hasPart: boolean): void {
    this.mark(shard, !hasPart || (Atomics.load(this.#words, wordsOf(shard) + MARK) & UNFINISHED) !== 0);
  }

  mark(shard: number, isUnfinished: boolean): void {
    Atomics.store(this.#words, wordsOf(shard) + MARK, isUnfinished ? UNFINISHED : 0);
    Atomics.notify(this.#words, wordsOf(shard) + MARK);
  }
}

/** A write that is under way. */
export interface LayoutWriter {
  readonly layout: Layout;
  /** The shard that it is counted in. */
  readonly shard: number;
  /** The index of the word in which it is counted. */
  readonly word: number;
}

function wordsOf(shard: number): number {
  return (1 + shard) * WORDS_PER_SHARD;
}
