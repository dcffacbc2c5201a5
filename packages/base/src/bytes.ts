/**
 * Operations on byte strings that several layers need. Keys are ordered by unsigned bytes everywhere, a shorter key
 * before its extensions.
 */

const encoder = new TextEncoder();

/** UTF-8 bytes of `text`; an unpaired surrogate becomes U+FFFD, as in `TextEncoder`. Owned by the caller. */
export function utf8(text: string): Uint8Array {
  return encoder.encode(text);
}

/**
 * Copies `bytes` to a plain `Uint8Array` with its own buffer. Use this instead of `slice`, which does not
 * copy a Node `Buffer`.
 */
export function copyBytes(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}

/**
 * Returns `input` with every `Uint8Array` copied, recursing into arrays and plain objects. Use it when
 * arguments outlive the call and the caller may reuse their buffers. `input` must not be circular.
 */
export function withOwnBytes<Input>(input: Input): Input {
  if (typeof input !== 'object' || input === null) return input;
  if (Array.isArray(input)) return input.map(withOwnBytes) as Input;
  // Neither check uses `instanceof`, which fails for objects of another realm, such as those of a test in Jest.
  if (Reflect.get(input, Symbol.toStringTag) === 'Uint8Array') return copyBytes(input as never) as Input;
  const prototype: unknown = Object.getPrototypeOf(input);
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) return input;
  const copy = { ...input };
  for (const name in copy) copy[name] = withOwnBytes(copy[name]);
  return copy;
}

/** Concatenates two byte arrays into a new one. */
export function joinBytes(first: Uint8Array, second: Uint8Array): Uint8Array {
  const joined = new Uint8Array(first.length + second.length);
  joined.set(first);
  joined.set(second, first.length);
  return joined;
}

/** Negative, zero or positive as `left` sorts before, with or after `right`. O(length of the shorter). */
export function compareBytes(left: Uint8Array, right: Uint8Array): number {
  const common = Math.min(left.length, right.length);
  for (let index = 0; index < common; index += 1) {
    const difference = left[index]! - right[index]!;
    if (difference !== 0) return difference;
  }
  return left.length - right.length;
}

/** Whether both hold the same bytes. */
export function equalBytes(left: Uint8Array, right: Uint8Array): boolean {
  return left.length === right.length && compareBytes(left, right) === 0;
}

/** Whether `bytes` begins with `prefix`; every byte string begins with the empty one. */
export function startsWith(bytes: Uint8Array, prefix: Uint8Array): boolean {
  if (bytes.length < prefix.length) return false;
  for (let index = 0; index < prefix.length; index += 1) {
    if (bytes[index] !== prefix[index]) return false;
  }
  return true;
}

/**
 * The smallest byte string greater than every one that begins with `prefix`, or `undefined` where none exists
 * (an empty prefix, or 0xFF only). Turns a prefix into a half-open range. Owned by the caller.
 */
export function prefixEnd(prefix: Uint8Array): Uint8Array | undefined {
  let length = prefix.length;
  while (length > 0 && prefix[length - 1] === 0xff) length -= 1;
  if (length === 0) return undefined;
  // Copies in a loop: `subarray` would move a short array's bytes off the heap.
  const end = new Uint8Array(length);
  for (let index = 0; index < length; index += 1) end[index] = prefix[index]!;
  end[length - 1]! += 1;
  return end;
}

/** Returns `bytes` as a lower-case hexadecimal string. */
export function toHex(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += byte.toString(16).padStart(2, '0');
  return text;
}
