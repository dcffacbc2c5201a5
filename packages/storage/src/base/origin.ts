/**
 * The sequence after which a store may begin instead of 0, so that the positions of other stores lie outside its history. It
 * follows from the store's random id, and has nine digits: V8 boxes larger numbers, which would slow down every write.
 */
const ORIGIN_MIN = 100_000_000;
const ORIGIN_COUNT = 900_000_000;

export function originOf({ buffer, byteOffset }: Uint8Array): number {
  return ORIGIN_MIN + (new DataView(buffer, byteOffset).getUint32(0, true) % ORIGIN_COUNT);
}
