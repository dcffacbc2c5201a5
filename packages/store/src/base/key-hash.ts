/** The hash of a key, for tables in this thread's memory. */

/** Random, so that no list of keys collides in every process. No result depends on it. */
let seed: number | undefined;

/** Small enough for V8 to need no heap number. */
export function hashOfKey(key: Uint8Array, start = 0, end: number = key.length): number {
  let hash = (seed ??= crypto.getRandomValues(new Int32Array(1))[0]!);
  for (let index = start; index < end; index += 1) {
    hash = Math.imul(hash ^ key[index]!, 0x5bd1e995);
    hash ^= hash >>> 15;
  }
  return hash >>> 3;
}
