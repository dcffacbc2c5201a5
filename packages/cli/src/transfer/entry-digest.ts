/** A digest of the first entries of a file, by which a resumed import recognises the file. */
import { Buffer } from 'node:buffer';
import { createHash } from 'node:crypto';

import type { TransferEntry } from '@htkv/transfer/internal';

/** Before each entry, those of its key and its value. */
const LENGTHS_BYTES = 8;

export class EntryDigest {
  readonly #hash = createHash('sha256');

  /** The result does not depend on how the entries are divided among the calls. */
  add(entries: readonly TransferEntry[]): void {
    const lengths = Buffer.alloc(entries.length * LENGTHS_BYTES);
    const pieces = entries.flatMap(({ key, value }, index) => {
      const offset = index * LENGTHS_BYTES;
      lengths.writeUInt32LE(key.length, offset);
      lengths.writeUInt32LE(value.length, offset + 4);
      return [lengths.subarray(offset, offset + LENGTHS_BYTES), key, value];
    });
    this.#hash.update(Buffer.concat(pieces));
  }

  /** The digest so far, in hexadecimal digits. */
  get value(): string {
    return this.#hash.copy().digest('hex');
  }
}
