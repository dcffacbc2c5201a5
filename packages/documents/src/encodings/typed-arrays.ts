/** The typed arrays other than `Uint8Array`, and their tags in RFC 8746. */
import { endianness } from 'node:os';
import { types } from 'node:util';

type TypedArray = NodeJS.TypedArray;
type TypedArrayClass = new (buffer: ArrayBufferLike) => TypedArray;

/** For elements of several bytes, these are the tags of little-endian order. */
const TAGS: Readonly<Record<string, number>> = {
  Uint8ClampedArray: 68,
  Uint16Array: 69,
  Uint32Array: 70,
  BigUint64Array: 71,
  Int8Array: 72,
  Int16Array: 77,
  Int32Array: 78,
  BigInt64Array: 79,
  Float16Array: 84,
  Float32Array: 85,
  Float64Array: 86,
};

export const TYPED_ARRAY_TAGS: readonly number[] = Object.values(TAGS);

/** Whether it is a direct instance of one of these classes, in any realm. */
export function isTypedArray(value: unknown): value is TypedArray {
  if (!types.isTypedArray(value)) return false;
  const name = value[Symbol.toStringTag];
  return name in TAGS && value.constructor.name === name;
}

export function tagOf(array: TypedArray): number {
  return TAGS[array[Symbol.toStringTag]]!;
}

/** The elements in little-endian order. They may be a view of the array. */
export function bytesOf(array: TypedArray): Uint8Array {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  return endianness() === 'LE' ? bytes : reversed(bytes, array.BYTES_PER_ELEMENT);
}

/** A copy in this realm. */
export function copyOfTypedArray(array: TypedArray): TypedArray {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  return new (classOf(array[Symbol.toStringTag]))(bytes.slice().buffer);
}

/** Throws in a runtime without this class. */
export function float16ArrayOf(bytes: Uint8Array): TypedArray {
  return new (classOf('Float16Array'))(
    (endianness() === 'LE' ? new Uint8Array(bytes) : reversed(bytes, 2)).buffer,
  );
}

function classOf(name: string): TypedArrayClass {
  return Reflect.get(globalThis, name) as TypedArrayClass;
}

function reversed(bytes: Uint8Array, size: number): Uint8Array {
  return bytes.map((_, at) => bytes[at ^ (size - 1)]!);
}
