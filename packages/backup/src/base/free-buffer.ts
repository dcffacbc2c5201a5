/** Memory that is given back at once. Left to the garbage collector, it causes several full collections of the program's heap each second. */

/** Frees the buffer of `bytes`, which nothing else may use, if they are all of it. */
export function freeBuffer({ buffer, length }: Uint8Array): void {
  // A smaller one may be Node's pool.
  if (length === buffer.byteLength && length > Buffer.poolSize) (buffer as ArrayBuffer).transfer(0);
}
