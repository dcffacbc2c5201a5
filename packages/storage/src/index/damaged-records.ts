/**
 * Lets a write replace the newest record of a key although that cannot be read. The key counts need to know what it was: a
 * set or a delete, with an expiry time or not. Its header says so if it has survived. Otherwise all keys are counted again,
 * with each such record as a plain set of a user's key, and it is replaced as that. The caller holds the writer lock.
 */
import { equalBytes } from '@htkv/base/internal';

import { isDamage, wrapFailure } from '../base/failure.ts';
import { nameRecord, type NamedRecord } from '../format/damaged-item.ts';
import { UNIT_LOG2 } from '../format/geometry.ts';
import { newImage, type LogImage } from '../format/page-walk.ts';
import { RECORD_HEADER_BYTES, RecordType, typeBits } from '../format/record.ts';
import { pathOf, readWhole } from '../fs/checked-io.ts';
import { readAround } from '../fs/read-around.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import { Field } from '../threads/store-fields.ts';
import { LookupKey } from './hash/lookup-key.ts';
import type { LogReader } from './reader/log-reader.ts';

/** Stands in for a record that is not read. */
export const PLAIN_SET: LogImage = newImage(RECORD_HEADER_BYTES);
PLAIN_SET.words[0] = (RECORD_HEADER_BYTES >>> UNIT_LOG2) | typeBits(RecordType.set);

/** Whether the record at `address` was written with that key hash: a misplaced sector has the records of other keys. */
export type HasHash = (keyHash: number, address: number) => boolean;

export class DamagedRecords {
  readonly #context: SegmentContext;
  readonly #reader: LogReader;
  #hasher: LookupKey | undefined;

  constructor(context: SegmentContext, reader: LogReader) {
    this.#context = context;
    this.#reader = reader;
  }

  /**
   * Moves the reader to the record at `address`, or to a stand-in of which only the header may be used. False if nothing is
   * known of the record, so that a plain set stands in. Throws `STORAGE_IO` for other failures than bad sectors.
   */
  open(address: number, hasHash: HasHash): boolean {
    try {
      this.#reader.open(address);
      return true;
    } catch (error) {
      if (!isDamage(error)) throw error;
      const named = this.#name(address);
      const isKnown = named !== undefined && (named.isExact || hasHash(named.head.keyHash | 0, address));
      this.#reader.standIn(isKnown ? named.image : PLAIN_SET);
      return isKnown;
    }
  }

  /** {@link open} for a listing of keys, which may only omit one in a store that tolerates damage. */
  openOrOmit(address: number, hasHash: HasHash): boolean {
    if (this.open(address, hasHash)) return true;
    if (this.#context.identity.tolerateDamage === true) return false;
    this.#reader.open(address);
    return true;
  }

  /** Whether the record at `address`, damaged or not, has `key`; undefined if its key is lost. */
  hasKey(address: number, key: Uint8Array, keyHash: number): boolean | undefined {
    return this.open(address, (hash) => hash === keyHash)
      ? equalBytes(this.#reader.copyKey(), key)
      : undefined;
  }

  /** False if not even the manifest can be read: then the device has failed, perhaps for a moment, and not a sector. */
  get isDeviceReadable(): boolean {
    const { fileSystem, control } = this.#context;
    try {
      readWhole(fileSystem, pathOf(this.#context, 'manifest', control.get(Field.publishedGeneration)), 1);
      return true;
    } catch {
      return false;
    }
  }

  #name(address: number): NamedRecord | undefined {
    const { segments, ring, identity } = this.#context;
    const segment = segments.at(ring.addresses.slotOf(address));
    const offset = ring.addresses.offsetOf(address);
    const read = (count: number): Uint8Array => {
      const bytes = new Uint8Array(count);
      readAround(segment.file, bytes, offset);
      return bytes;
    };
    try {
      // Spares reading a page for each record of a lost stretch.
      if (read(RECORD_HEADER_BYTES).every((byte) => byte === 0)) return undefined;
      const bytes = read(ring.pageBytes - (offset % ring.pageBytes));
      this.#hasher ??= new LookupKey(identity.keyHashSeed);
      return nameRecord({ bytes, offset, seed: segment.seed }, this.#hasher);
    } catch (error) {
      throw wrapFailure(segment.path, 'read', error);
    }
  }
}
