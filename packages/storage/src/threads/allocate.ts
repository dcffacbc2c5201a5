/** Allocates the memory of a store, and hands it to other threads. */
import { CodedError } from '@htkv/base';

/**
 * Returns zeroed memory, or throws a `RangeError`. Uses `SharedArrayBuffer` in a store that threads share.
 */
export type Allocate = (bytes: number) => ArrayBuffer | SharedArrayBuffer;

/** Allocates `bytes`; throws `STORAGE_NO_MEMORY` if the system refuses. */
export function allocateOrRefuse(allocate: Allocate, bytes: number): ArrayBuffer | SharedArrayBuffer {
  try {
    return allocate(bytes);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw noMemory(bytes, error);
  }
}

export function noMemory(bytes: number, cause: RangeError): CodedError {
  return new CodedError(
    'STORAGE_NO_MEMORY',
    `cannot allocate ${bytes} bytes of memory; make more memory available, or lower memoryBudget`,
    {
      details: { bytes },
      cause,
    },
  );
}

/**
 * Memory of `bytes` that every thread can extend in place to `bytesMax`, with {@link extended}. The rest is only address space
 * until then: Windows charges all memory against RAM and page file, touched or not. Throws a `RangeError`.
 */
export function reserve(
  allocate: (bytes: number, bytesMax?: number) => Buffer,
  bytes: number,
  bytesMax: number,
): Int32Array {
  // An `Allocate` may ignore the second argument.
  const buffer = allocate(bytes, bytesMax);
  return wordsOf(buffer.maxByteLength >= bytesMax ? buffer : allocate(bytesMax));
}

/** A view of the buffer of `words` with at least `length` words, if it can be so large. Throws a `RangeError` if the system refuses. */
export function extended({ buffer }: Int32Array, length: number): Int32Array {
  const bytes = Math.min(length * Int32Array.BYTES_PER_ELEMENT, buffer.maxByteLength);
  if (bytes > buffer.byteLength) (buffer as SharedArrayBuffer).grow(bytes);
  return wordsOf(buffer);
}

/** Extends a growable buffer to `bytes`. Any other buffer has its final size. Throws `STORAGE_NO_MEMORY`. */
export function extendBuffer(buffer: Buffer, bytes: number): void {
  allocateOrRefuse(() => extended(arrayOver(buffer), bytes / Int32Array.BYTES_PER_ELEMENT).buffer, bytes);
}

/** The length that {@link extended} can reach. A view of a buffer that cannot grow may be only a part of it. */
export function lengthMax({ buffer, length }: Int32Array): number {
  const canGrow = 'growable' in buffer && buffer.growable;
  return canGrow ? Math.floor(buffer.maxByteLength / Int32Array.BYTES_PER_ELEMENT) : length;
}

/** With a fixed length, since a view that follows the growth of its buffer is slow. */
export function wordsOf(buffer: ArrayBuffer | SharedArrayBuffer): Int32Array {
  return new Int32Array(buffer, 0, Math.floor(buffer.byteLength / Int32Array.BYTES_PER_ELEMENT));
}

/**
 * Reserves `bytes`, or as much as the system gives, and allocates `bytesLeast` of them. Throws `STORAGE_NO_MEMORY`
 * otherwise.
 */
export function allocateUpTo(allocate: Allocate, bytes: number, bytesLeast: number): Int32Array {
  try {
    return reserve(allocate, bytesLeast, bytes);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    if (bytes / 2 < bytesLeast) throw noMemory(bytes, error);
    return allocateUpTo(allocate, bytes / 2, bytesLeast);
  }
}

export type Buffer = ArrayBuffer | SharedArrayBuffer;

export const NO_ARRAY: Int32Array = new Int32Array(0);

/**
 * Returns the array that hands `buffer` to a thread, through `workerData` or a message. Memory is handed over
 * as arrays of 32-bit integers, a type that programs know. The arrays are empty, because Deno visits each
 * element of the data that a thread is started with; only their buffer matters.
 */
export function arrayOver(buffer: Buffer): Int32Array {
  return new Int32Array(buffer, 0, 0);
}

/** A view of the whole buffer of an array that was handed over. */
export function wholeArray(given: Int32Array): Int32Array {
  return wordsOf(given.buffer);
}
