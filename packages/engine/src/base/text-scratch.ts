/**
 * Text as bytes for a call of one key that has copied them when it returns. They are written into memory that is used again:
 * allocating an array takes three times as long for a key, and ten times as long for a value of more than 64 bytes, which
 * is allocated outside of the JavaScript heap.
 */
import { Buffer } from 'node:buffer';

import { keyBytes, type BytesLike } from '@htkv/store';
import { BYTES_PER_CHARACTER, pooledValue } from '@htkv/store/internal';

const KEY_CHARACTERS_MAX = 256;
const VALUE_CHARACTERS_MAX = 1024;

export class TextScratch {
  readonly #key = new Uint8Array(KEY_CHARACTERS_MAX);
  #value: Buffer | undefined;
  /** Views of both buffers, cached by length: making one takes as long as filling it. */
  readonly #keyViews = viewsUpTo(KEY_CHARACTERS_MAX);
  #valueViews = viewsUpTo(0);

  /** The checked bytes of a key, valid until the next call. */
  key(key: BytesLike): Uint8Array {
    if (typeof key !== 'string' || key.length > KEY_CHARACTERS_MAX) return keyBytes(key);
    const { length } = key;
    const bytes = this.#key;
    let codes = 0;
    for (let index = 0; index < length; index += 1) {
      const code = key.charCodeAt(index);
      codes |= code;
      bytes[index] = code;
    }
    return codes > 0x7f ? keyBytes(key) : (this.#keyViews[length] ??= bytes.subarray(0, length));
  }

  /** The checked bytes of a value, valid until the next call. */
  value(value: BytesLike): Uint8Array {
    if (typeof value !== 'string' || value.length > VALUE_CHARACTERS_MAX) return pooledValue(value);
    const bytes = this.#value ?? this.#allocate();
    const length = bytes.write(value);
    return (this.#valueViews[length] ??= new Uint8Array(bytes.buffer, 0, length));
  }

  #allocate(): Buffer {
    const bytes = BYTES_PER_CHARACTER * VALUE_CHARACTERS_MAX;
    this.#valueViews = viewsUpTo(bytes);
    return (this.#value = Buffer.from(new ArrayBuffer(bytes)));
  }
}

function viewsUpTo(length: number): (Uint8Array | undefined)[] {
  return Array.from({ length: length + 1 }, () => undefined);
}
