/** Copies words from one memory to another. */

/** For longer copies, creating a view and copying it as a block is faster than the loop. */
const LOOP_WORDS_MAX = 256;

export function copyWords(
  source: Int32Array,
  from: number,
  target: Int32Array,
  at: number,
  count: number,
): void {
  if (count > LOOP_WORDS_MAX) {
    target.set(source.subarray(from, from + count), at);
    return;
  }
  for (let word = 0; word < count; word += 1) target[at + word] = source[from + word]!;
}
