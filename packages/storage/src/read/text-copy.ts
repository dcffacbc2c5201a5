/**
 * Decodes a value in the log to text without an array in between: an array of more than 64 bytes is allocated
 * outside of the JavaScript heap, which takes twice as long as decoding it.
 *
 * A reader whose page another thread may evict copies the value, validates its read, and only then decodes. It never
 * decodes from the log itself: a decoder may read its input twice, and an evicted page changes in between.
 */
import { Buffer } from 'node:buffer';

import { copyWords } from '../base/copy-words.ts';

/** For a longer value, a buffer of its own costs little beside decoding it. */
const KEPT_BYTES = 16 * 1024;

const KEPT_WORDS = new Int32Array(KEPT_BYTES / 4);
const KEPT = Buffer.from(KEPT_WORDS.buffer);

/** The length of this thread's last copy, and the copy itself if it is too long for the kept buffer. */
let copiedBytes = 0;
let longCopy: Int32Array | undefined;

/** Copies the `length` bytes from word `from` on, for {@link copiedText} or {@link copiedInto}. A length from an evicted page is harmless. */
export function copyForText(words: Int32Array, from: number, length: number): void {
  const count = (length + 3) >>> 2;
  copiedBytes = length;
  longCopy = count > KEPT_WORDS.length ? words.slice(from, from + count) : undefined;
  if (longCopy === undefined) copyWords(words, from, KEPT_WORDS, 0, count);
}

/** The last copy as UTF-8, with U+FFFD for invalid bytes. */
export function copiedText(): string {
  return takeCopy().toString(undefined, 0, copiedBytes);
}

/** Writes the last copy to `offset` of `target`, where it fits. */
export function copiedInto(target: Uint8Array, offset: number): void {
  takeCopy().copy(target, offset, 0, copiedBytes);
}

function takeCopy(): Buffer {
  const bytes = longCopy === undefined ? KEPT : Buffer.from(longCopy.buffer);
  longCopy = undefined;
  return bytes;
}

/** Decodes bytes that do not change as UTF-8, without a copy. */
export function textOf({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length).toString();
}
