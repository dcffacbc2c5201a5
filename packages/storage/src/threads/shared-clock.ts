/**
 * The latest time that any thread has used, kept across restarts, so that an expired entry never comes back
 * when the system clock is set back. Milliseconds since the epoch; it only grows, unless it is reset.
 *
 * A thread may have read the time before a reset, and record it afterwards. So resets are counted as in a
 * seqlock, the count being odd during one, and a time is only recorded under the count that the thread has
 * seen last.
 */
import { Word, type ControlMemory } from './shared-memory.ts';

export class SharedClock {
  readonly #time: Float64Array;
  readonly #bits: BigInt64Array;
  readonly #words: Int32Array;
  #resetsSeen = 0;

  constructor(control: Pick<ControlMemory, 'clock' | 'clockBits' | 'words'>) {
    this.#time = control.clock;
    this.#bits = control.clockBits;
    this.#words = control.words;
  }

  get highWater(): number {
    return this.#time[0]!;
  }

  /**
   * A number that changes with each reset. The caller has to discard the times that it has read under another
   * one.
   */
  readResets(): number {
    return (this.#resetsSeen = Atomics.load(this.#words, Word.clockResets));
  }

  /** Records that time `now` was used. Any thread may call it. */
  note(now: number): void {
    // The bits of non-negative doubles sort like the doubles. The loop runs at most once a millisecond.
    while (now > this.#time[0]!) {
      const before = Atomics.load(this.#bits, 0);
      const seen = this.#resetsSeen;
      if (this.readResets() !== seen || seen % 2 === 1 || now <= asDouble(before)) return;
      Atomics.compareExchange(this.#bits, 0, before, asBits(now));
    }
  }

  /** Sets the time to `now`, also if that is earlier. Only for the thread that opened the store. */
  reset(now: number): void {
    Atomics.add(this.#words, Word.clockResets, 1);
    Atomics.store(this.#bits, 0, asBits(now));
    Atomics.add(this.#words, Word.clockResets, 1);
  }
}

const double = new Float64Array(1);
const bits = new BigInt64Array(double.buffer);

function asBits(value: number): bigint {
  double[0] = value;
  return bits[0]!;
}

function asDouble(value: bigint): number {
  bits[0] = value;
  return double[0]!;
}
