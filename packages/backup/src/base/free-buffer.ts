/** Memory that is given back at once. Left to the garbage collector, it causes several full collections of the program's heap each second. */

/** Smaller buffers are left to the garbage collector. */
const FREED_BYTES_MIN = 64 * 1024;

/** Frees the buffer of `bytes`, which nothing else may use, if they are all of it. */
export function freeBuffer({ buffer, length }: Uint8Array): void {
  if (length === buffer.byteLength && length >= FREED_BYTES_MIN) (buffer as ArrayBuffer).transfer(0);
}
