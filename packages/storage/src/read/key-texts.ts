/** Makes text of the keys of a range, many with one call of the decoder, which costs more than their bytes do. */
import { Buffer } from 'node:buffer';

/** The text of a key may keep that of its whole run alive. */
const RUN_BYTES = 512;

const RUN = Buffer.from(new ArrayBuffer(RUN_BYTES));

/**
 * The text of each short key that is ASCII. The other keys, which may be borrowed, are replaced by copies.
 */
export function keyTexts(keys: Uint8Array[]): (string | undefined)[] {
  const texts: (string | undefined)[] = [];
  while (texts.length < keys.length) {
    const first = texts.length;
    let end = first;
    let used = 0;
    for (; end < keys.length && isAdded(keys[end]!, used); end += 1) used += keys[end]!.length;
    const run = RUN.toString(undefined, 0, used);
    for (let index = first, at = 0; index < end; index += 1)
      texts.push(run.slice(at, (at += keys[index]!.length)));
    if (end > first) continue;
    keys[first] = keys[first]!.slice();
    texts.push(undefined);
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
