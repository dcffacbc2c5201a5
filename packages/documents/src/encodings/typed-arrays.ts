/** The typed arrays other than `Uint8Array`, and their tags in RFC 8746. An `ArrayBuffer` is stored as one of them. */
import { endianness } from 'node:os';
import { types } from 'node:util';
import { CodedError } from '@htkv/state';

export type TaggedBytes = NodeJS.TypedArray | ArrayBuffer;
type TypedArrayClass = new (buffer: ArrayBufferLike) => NodeJS.TypedArray;

/** RFC 8746 has none for it. */
export const ARRAY_BUFFER_TAG = 0x68746b62;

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
  ArrayBuffer: ARRAY_BUFFER_TAG,
};

export const TYPED_ARRAY_TAGS: readonly number[] = Object.values(TAGS);

/** Whether it is a direct instance of one of these classes, in any realm. */
export function isTaggedBytes(value: unknown): value is TaggedBytes {
  if (!types.isTypedArray(value) && !types.isArrayBuffer(value)) return false;
  const name = value[Symbol.toStringTag];
  return name in TAGS && value.constructor.name === name;
}

export function tagOf(array: TaggedBytes): number {
  return TAGS[array[Symbol.toStringTag]]!;
}

/** The elements in little-endian order. They may be a view of the array. */
export function bytesOf(array: TaggedBytes): Uint8Array {
  return littleEndian(viewOf(array), ArrayBuffer.isView(array) ? array.BYTES_PER_ELEMENT : 1);
}

/** A copy in this realm. */
export function copyOfTaggedBytes(array: TaggedBytes): TaggedBytes {
  return ArrayBuffer.isView(array)
    ? arrayOf(array[Symbol.toStringTag], viewOf(array))
    : arrayBufferOf(viewOf(array));
}

/** Copies the bytes. Throws a `TypeError` for any other content of the tag. */
export function arrayBufferOf(bytes: unknown): ArrayBuffer {
  requireByteString(bytes);
  return new Uint8Array(bytes).buffer;
}

/** Like `arrayBufferOf`, but throws `ENGINE_UNSUPPORTED` for bytes in a runtime without this class. */
export function float16ArrayOf(bytes: unknown): NodeJS.TypedArray {
  requireByteString(bytes);
  if (Reflect.get(globalThis, 'Float16Array') === undefined)
    throw new CodedError(
      'ENGINE_UNSUPPORTED',
      'the stored value contains a Float16Array, which this runtime lacks; read it with Node 24 or later',
    );
  return arrayOf('Float16Array', littleEndian(bytes, 2));
}

function requireByteString(content: unknown): asserts content is Uint8Array {
  if (!types.isUint8Array(content)) throw new TypeError('expected a byte string');
}

function viewOf(array: TaggedBytes): Uint8Array {
  if (!ArrayBuffer.isView(array)) return new Uint8Array(array);
  return new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
}

/** Copies the bytes, so their alignment does not matter. */
function arrayOf(className: string, bytes: Uint8Array): NodeJS.TypedArray {
  const Class = Reflect.get(globalThis, className) as TypedArrayClass;
  return new Class(new Uint8Array(bytes).buffer);
}

/** Converts between this machine's byte order and little-endian order, in either direction. */
function littleEndian(bytes: Uint8Array, elementBytes: number): Uint8Array {
  return endianness() === 'LE' ? bytes : bytes.map((_, at) => bytes[at ^ (elementBytes - 1)]!);
}
