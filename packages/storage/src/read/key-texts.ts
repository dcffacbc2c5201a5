/** Makes text of the keys of a range, many with one call of the decoder, which costs more than their bytes do. */
import { Buffer } from 'node:buffer';

/** The text of a key may keep that of its whole run alive. */
const RUN_BYTES = 512;

const RUN = Buffer.from(new ArrayBuffer(RUN_BYTES));

/**
 * The text of each short key that is ASCII. The other keys, which may be borrowed, are replaced by copies.
 */
export function keyTexts(keys: Uint8Array[]): (string | undefined)[] {
  const texts = keys.map((): string | undefined => undefined);
  for (let first = 0; first < keys.length;) {
    let end = first;
    let used = 0;
    for (; end < keys.length && isAdded(keys[end]!, used); end += 1) used += keys[end]!.length;
    if (end === first) {
      keys[first] = keys[first]!.slice();
      first += 1;
      continue;
    }
    const run = RUN.toString(undefined, 0, used);
    for (let at = 0; first < end; first += 1) texts[first] = run.slice(at, (at += keys[first]!.length));
  }
  return texts;
}

/** Copies a key to offset `at` of the run; false if it does not fit, or is not ASCII. */
function isAdded(key: Uint8Array, at: number): boolean {
  const { length } = key;
  if (at + length > RUN_BYTES) return false;
  let codes = 0;
  for (let index = 0; index < length; index += 1) codes |= RUN[at + index] = key[index]!;
  return codes <= 0x7f;
}
