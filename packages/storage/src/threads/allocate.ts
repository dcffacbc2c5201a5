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
  return new CodedError('STORAGE_NO_MEMORY', `the system does not give ${bytes} bytes of memory`, {
    details: { bytes },
    cause,
  });
}

/**
 * Allocates `bytes`, or as much as the system gives, but at least `bytesLeast`. Throws `STORAGE_NO_MEMORY`
 * otherwise.
 */
export function allocateUpTo(
  allocate: Allocate,
  bytes: number,
  bytesLeast: number,
): ArrayBuffer | SharedArrayBuffer {
  if (bytes / 2 < bytesLeast) return allocateOrRefuse(allocate, bytes);
  try {
    return allocate(bytes);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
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
  return new Int32Array(given.buffer);
}
