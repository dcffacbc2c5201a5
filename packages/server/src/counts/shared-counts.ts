/**
 * Counts of the whole server, in memory that its threads share. Each thread adds to cells of its own, so that what one of them held
 * when it died can be given back.
 */

/** What requests hold while they last. */
const GAUGES = ['connections', 'requests', 'watches', 'bodyBytes'] as const;
/** Counts of values read, by the tier that served them. */
const READS = ['memory', 'disk', 'object'] as const;
const NAMES: readonly Name[] = [...GAUGES, ...READS, 'closed', 'asyncLost'];

export type Gauge = (typeof GAUGES)[number];
export type Tier = (typeof READS)[number];

/** `closed` is above 0 once any thread knows that the store has had API keys. `asyncLost` counts writes that got 202 and failed. */
type Name = Gauge | Tier | 'closed' | 'asyncLost';

export class SharedCounts {
  readonly memory: SharedArrayBuffer;
  readonly #cells: BigInt64Array;
  readonly #firstCell: number;

  /** `thread` is the number of this one, from 0; `memory` is that of the other threads. */
  constructor(thread = 0, memory: SharedArrayBuffer = SharedCounts.memoryFor(1)) {
    this.memory = memory;
    this.#cells = new BigInt64Array(memory);
    this.#firstCell = thread * NAMES.length;
  }

  static memoryFor(threads: number): SharedArrayBuffer {
    return new SharedArrayBuffer(threads * NAMES.length * BigInt64Array.BYTES_PER_ELEMENT);
  }

  add(name: Name, amount: number): void {
    Atomics.add(this.#cells, this.#firstCell + NAMES.indexOf(name), BigInt(amount));
  }

  /** The total over all threads. */
  sum(name: Name): number {
    let sum = 0n;
    for (let cell = NAMES.indexOf(name); cell < this.#cells.length; cell += NAMES.length) {
      sum += Atomics.load(this.#cells, cell);
    }
    return Number(sum);
  }

  /** Gives back what a thread that has ended still held. */
  releaseThread(thread: number): void {
    for (const name of GAUGES) Atomics.store(this.#cells, thread * NAMES.length + NAMES.indexOf(name), 0n);
  }
}
