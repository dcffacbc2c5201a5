/**
 * What the threads of a sharded store have in common, in shared memory: the layout, the writers that use it, and which
 * batches over several shards were begun.
 *
 * ```
 * 32-bit words | layout | run | batch slots | 0 | turns, 2 | ... | 16 for each shard: writers, by parity of the layout | unfinished | rollbacks |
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
/** The index of the turn counter, in words of 64 bits. */
const TURNS = 2;

/** A cache line, so that threads that write to different shards do not share one. */
const WORDS_PER_SHARD = 16;
const UNFINISHED = 2;
/** The rollbacks of the shard whose lost parts have been written again. */
const ROLLBACKS = 3;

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

  /** `run` distinguishes the batches of this opening from those of earlier ones. */
  static create(layout: Layout, run: number): LayoutBoard {
    const memory = new SharedArrayBuffer((1 + SHARDS_MAX) * WORDS_PER_SHARD * Int32Array.BYTES_PER_ELEMENT);
    const words = new Int32Array(memory);
    words[LAYOUT] = layout.word;
    words[RUN] = run;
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

  /** Whether the shard may lack its part of a batch. Requires that nothing else writes to it. */
  isUnfinished(shard: { readonly index: number; readonly rollbacks: number }): boolean {
    return Atomics.load(this.#words, wordsOf(shard.index) + UNFINISHED) !== 0 || this.hasLost(shard);
  }

  /** Whether the shard has rolled writes back since it was last complete. */
  hasLost({ index, rollbacks }: { readonly index: number; readonly rollbacks: number }): boolean {
    return Atomics.load(this.#words, wordsOf(index) + ROLLBACKS) !== rollbacks;
  }

  /** Records that the shard has all its parts on disk, unless it has had more than so many `rollbacks`. */
  markComplete(shard: number, rollbacks: number): void {
    Atomics.store(this.#words, wordsOf(shard) + ROLLBACKS, rollbacks);
    this.markUnfinished(shard, false);
  }

  markUnfinished(shard: number, isUnfinished: boolean): void {
    Atomics.store(this.#words, wordsOf(shard) + UNFINISHED, isUnfinished ? 1 : 0);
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
