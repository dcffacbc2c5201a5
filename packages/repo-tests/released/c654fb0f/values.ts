/** A plain value for each typed array that c654fb0f added, in key order. The data, the program and the processes use them. */
export const ARRAYS: readonly (readonly [string, unknown])[] = [
  ['BigInt64Array', BigInt64Array.of(-(2n ** 63n), 1n)],
  ['BigUint64Array', BigUint64Array.of(2n ** 64n - 1n, 1n)],
  ['Float32Array', Float32Array.of(0.5, -0, Number.NaN, Infinity)],
  ['Float64Array', Float64Array.of(Math.PI, -0, Number.MIN_VALUE)],
  ['Int16Array', Int16Array.of(-32_768, 258)],
  ['Int32Array', Int32Array.of(-(2 ** 31), 258)],
  ['Int8Array', Int8Array.of(-128, 127)],
  ['Uint16Array', Uint16Array.of(65_535, 258)],
  ['Uint32Array', Uint32Array.of(2 ** 32 - 1, 258)],
  ['Uint8ClampedArray', Uint8ClampedArray.of(0, 255)],
  ['empty', new Float64Array()],
  ['long', Float32Array.from({ length: 1536 }, (_, index) => index % 7)],
  // The elements are not aligned in the record.
  ['nested', { a: 1, vectors: [Float64Array.of(1, 2), new Map([['b', Int32Array.of(3)]])] }],
  ['view', Uint16Array.of(1, 2, 3, 4).subarray(1, 3)],
];
