/**
 * Memory for many stores, one after the other. Asking the system for some megabytes of zeroed memory costs more than
 * everything else that opening a tiny store does; zeroing what was used before costs little.
 */
import { clearSparse } from '@htkv/development/sparse-copy';

export class RecycledMemory {
  readonly #free = new Map<number, ArrayBuffer[]>();

  /** Calls `use` with a source of zeroed memory. All that it lent is returned at the end, and becomes zero. */
  lend<Result>(use: (allocate: (bytes: number) => ArrayBuffer) => Result): Result {
    const lent: ArrayBuffer[] = [];
    const allocate = (bytes: number): ArrayBuffer => {
      const buffer = this.#free.get(bytes)?.pop() ?? new ArrayBuffer(bytes);
      lent.push(buffer);
      return buffer;
    };
    try {
      return use(allocate);
    } finally {
      for (const buffer of lent) this.#takeBack(buffer);
    }
  }

  #takeBack(buffer: ArrayBuffer): void {
    clearSparse(buffer);
    const free = this.#free.get(buffer.byteLength);
    if (free === undefined) this.#free.set(buffer.byteLength, [buffer]);
    else free.push(buffer);
  }
}
