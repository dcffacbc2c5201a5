/**
 * Resets the memory of a small store, which is mostly unused. Comparing is faster than writing it all: the system maps
 * pages that were never written to a single one, which stays in the processor's cache.
 */
const ZEROS = Buffer.alloc(2 ** 14);

/** Copies `source` to the start of `target`, without writing to blocks that are equal already. */
export function copySparse(source: ArrayBufferLike, target: ArrayBufferLike): void {
  const [from, to] = [Buffer.from(source), Buffer.from(target)];
  for (let start = 0; start < from.length; start += ZEROS.length) {
    const end = Math.min(start + ZEROS.length, from.length);
    if (from.compare(to, start, end, start, end) !== 0) from.copy(to, start, start, end);
  }
}

/** Fills `target` with zeros in the same way. */
export function clearSparse(target: ArrayBufferLike): void {
  const bytes = Buffer.from(target);
  for (let start = 0; start < bytes.length; start += ZEROS.length) {
    const end = Math.min(start + ZEROS.length, bytes.length);
    if (ZEROS.compare(bytes, start, end, 0, end - start) !== 0) bytes.fill(0, start, end);
  }
}
