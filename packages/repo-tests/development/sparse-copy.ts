/**
 * Resets the memory of a small store, which is mostly unused. Comparing is faster than writing it all: the system maps
 * pages that were never written to a single one, which stays in the processor's cache.
 */
const ZEROS = Buffer.alloc(2 ** 14);

/** Copies `source` to the start of `target`, without writing to blocks that are equal already. */
export function copySparse(source: ArrayBufferLike, target: ArrayBufferLike): void {
  const from = Buffer.from(source);
  overwrite(Buffer.from(target, 0, from.length), (start) => from.subarray(start));
}

/** Fills `target` with zeros in the same way. */
export function clearSparse(target: ArrayBufferLike): void {
  overwrite(Buffer.from(target), () => ZEROS);
}

function overwrite(target: Buffer, blockAt: (start: number) => Buffer): void {
  for (let start = 0; start < target.length; start += ZEROS.length) {
    const length = Math.min(ZEROS.length, target.length - start);
    const block = blockAt(start);
    if (block.compare(target, start, start + length, 0, length) !== 0) block.copy(target, start, 0, length);
  }
}
