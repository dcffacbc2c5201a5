/**
 * Keys side by side, each after three words: hash and address of its record, and its length. Zeros fill a key
 * up to a whole word, so it is copied and compared word by word. A key is identified by the word at which its
 * header begins.
 */

/** Words before the bytes of a key, and the index of the word that holds its length. */
export const KEY_HEADER = 3;
export const KEY_LENGTH = 2;
/** Bytes of a key that one number holds. */
export const HEAD_BYTES = 6;

export interface KeyRun {
  /** Three views of the same memory. */
  readonly words: Int32Array;
  readonly bytes: Uint8Array;
  readonly view: DataView;
  /** The words at which the current key and the last key begin. */
  at: number;
  last: number;
}

export function newRun(wordCount: number): KeyRun {
  const words = new Int32Array(wordCount);
  return { words, bytes: new Uint8Array(words.buffer), view: new DataView(words.buffer), at: 0, last: 0 };
}

/** Words that a key of `length` bytes takes, with its header. */
export function wordsOf(length: number): number {
  return KEY_HEADER + ((length + 3) >>> 2);
}

/** {@link HEAD_BYTES} bytes of a key from byte `from` on as a number, with zeros after its end. */
export function headOf({ words, bytes, view }: KeyRun, at: number, from: number): number {
  const start = 4 * (at + KEY_HEADER) + from;
  const left = words[at + KEY_LENGTH]! - from;
  if (left >= HEAD_BYTES) return view.getUint32(start) * 0x10000 + view.getUint16(start + 4);
  let head = 0;
  for (let byte = 0; byte < HEAD_BYTES; byte += 1)
    head = head * 256 + (byte < left ? bytes[start + byte]! : 0);
  return head;
}

/** How many of their first `most` bytes two keys have in common. The first one has that many. */
export function commonBytes(
  words: Int32Array,
  at: number,
  others: Int32Array,
  otherAt: number,
  most: number,
): number {
  const end = Math.min(most, others[otherAt + KEY_LENGTH]!);
  for (let word = 0; 4 * word < end; word += 1) {
    const difference = words[at + KEY_HEADER + word]! ^ others[otherAt + KEY_HEADER + word]!;
    if (difference !== 0) return Math.min(end, 4 * word + equalBytesOf(difference));
  }
  return end;
}

/** How many of their first bytes are equal in two words whose exclusive or is `difference`, which is not 0. */
export function equalBytesOf(difference: number): number {
  return (31 - Math.clz32(difference & -difference)) >>> 3;
}
