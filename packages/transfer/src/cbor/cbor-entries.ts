/**
 * Reads entries from a sequence of CBOR maps (RFC 8742), an array of them, or a map of keys and values. The caller's library
 * decodes complete entries. This file decides how many bytes to buffer before the next attempt, so that a large value in small
 * chunks is not decoded again for each of them.
 */
import { Buffer } from 'node:buffer';

import { VALUE_BYTES_MAX } from '@htkv/store';

import { located, type EntryParser } from '../parser/entry-parser.ts';
import type { ImportNotes } from '../base/import-notes.ts';
import { EntryFault, malformedInput } from '../base/entry-fault.ts';
import { tooLarge, type HeapLimits } from '../base/heap-limits.ts';
import { measureCbor } from './cbor-size.ts';
import { RecordEntries, type FileRecord, type RecordOptions } from '../parser/record-entries.ts';
import { isObject, type TransferEntry } from '../base/transfer-entry.ts';

/** The calls of `cbor-x`, which this package does not depend on. It decodes maps as objects. */
export interface CborCodec {
  decodeMultiple(bytes: Uint8Array): readonly unknown[] | undefined | void;
  encode(value: unknown): Uint8Array;
}

/** Maximum length of an entry: key, value and the field names. */
const ENTRY_BYTES_MAX = VALUE_BYTES_MAX + 256 * 1024;

export class CborEntries implements EntryParser {
  readonly #codec: CborCodec;
  readonly #records: RecordEntries;
  /** None for a backup or an export that is continued, whose values are bytes, which take no heap. */
  readonly #limits: HeapLimits | undefined;
  /** The first value, if it may be a map of keys and values. It is one only if no other value follows. */
  #map: FileRecord | undefined;
  #pieces: Uint8Array[] = [];
  #bytes = 0;
  #retryAtBytes = 1;
  #count = 0;
  /** The array that the entries are in. */
  #array: ArrayHeader | undefined;
  #hasBegun = false;
  #isStopped = false;
  /** Offset of the end of the last complete entry. */
  #end = 0;

  constructor(codec: CborCodec, options: RecordOptions, notes: ImportNotes) {
    this.#codec = codec;
    this.#limits = options.limits;
    this.#records = new RecordEntries(options, notes, 'field');
  }

  /** Offset in bytes of the end of the last complete entry. */
  get completeBytes(): number {
    return this.#end;
  }

  push(chunk: Uint8Array, entries: TransferEntry[]): void {
    let rest = chunk;
    if (!this.#hasBegun) {
      this.#hasBegun = true;
      this.#array = arrayHeaderOf(chunk);
      this.#end = this.#array?.bytes ?? 0;
      rest = chunk.subarray(this.#end);
    }
    this.#pieces.push(rest);
    this.#bytes += rest.length;
    if (this.#bytes < this.#retryAtBytes) return;
    this.#decode(entries);
    if (this.#bytes > ENTRY_BYTES_MAX)
      throw malformedInput(`byte ${this.#end}`, 'the CBOR entry is invalid or too large');
  }

  end(entries: TransferEntry[]): void {
    if (this.#rest(entries).length > 0)
      throw malformedInput(`byte ${this.#end}`, 'incomplete CBOR entry; the file may be truncated');
    const isWhole = this.#array?.count === undefined ? this.#isStopped : this.#count === this.#array.count;
    if (this.#array !== undefined && !isWhole)
      throw malformedInput(`byte ${this.#end}`, 'incomplete CBOR array; the file may be truncated');
    const map = this.#map;
    if (map === undefined) return;
    const members = located(
      () => 'entry 1',
      () => this.#records.entriesOfMap(map),
    );
    for (const entry of members) entries.push(entry);
  }

  /**
   * Adds the remaining complete entries at the end of the file, and returns the bytes of an incomplete last
   * entry instead of throwing for it.
   */
  finish(entries: TransferEntry[]): Uint8Array {
    const rest = this.#rest(entries);
    if (this.#map !== undefined)
      throw malformedInput('entry 1', 'an entry must be a map with a key and a value');
    return rest;
  }

  #rest(entries: TransferEntry[]): Uint8Array {
    if (this.#bytes > 0) this.#decode(entries);
    return Buffer.concat(this.#pieces);
  }

  /** Decodes the complete entries of what has been collected, and keeps the rest. */
  #decode(entries: TransferEntry[]): void {
    const bytes = Buffer.concat(this.#pieces, this.#bytes);
    const stepBytes = this.#measure(bytes);
    const { values, used } = decodeWhole(this.#codec, bytes, this.#end);
    for (const value of values) {
      this.#count += 1;
      entries.push(
        ...located(
          () => `entry ${this.#count}`,
          () => this.#entriesOf(value),
        ),
      );
    }
    this.#end += used;
    const rest = bytes.subarray(used);
    this.#pieces = rest.length === 0 ? [] : [rest];
    this.#bytes = rest.length;
    this.#retryAtBytes = rest.length + Math.min(rest.length, stepBytes);
  }

  /** Throws unless `bytes` fit into the heap. Returns how many more may arrive before the next attempt, without bringing too many values. */
  #measure(bytes: Uint8Array): number {
    const limits = this.#limits;
    if (limits === undefined) return Infinity;
    const { textBytes, values, end } = measureCbor(bytes, limits.valuesMax);
    if (!limits.fits(textBytes, values))
      throw tooLarge('the CBOR entry', 'store its value as bytes').at(`byte ${this.#end}`);
    return Math.max(end - bytes.length, limits.valuesMax / 4);
  }

  #entriesOf(value: unknown): readonly TransferEntry[] {
    if (!isObject(value) || this.#isStopped)
      throw new EntryFault('an entry must be a map with a key and a value');
    // The library gives an empty object for a stop code.
    if (this.#array !== undefined && this.#array.count === undefined && Object.keys(value).length === 0) {
      this.#isStopped = true;
      return [];
    }
    const record: FileRecord = {
      members: value,
      whole: () => new Uint8Array(this.#codec.encode(value)),
      jsonOf: (name) => (typeof value[name] === 'number' ? String(value[name]) : undefined),
    };
    if (this.#count > 1 || this.#array !== undefined || !this.#records.isMap(value)) {
      return [this.#records.entryOf(this.#map ?? record)];
    }
    this.#map = record;
    return [];
  }
}

/** The complete entries in `bytes`, and how many bytes they take. */
function decodeWhole(
  decoder: CborCodec,
  bytes: Uint8Array,
  start: number,
): { readonly values: readonly unknown[]; readonly used: number } {
  try {
    return { values: decoder.decodeMultiple(bytes) ?? [], used: bytes.length };
  } catch (error) {
    const { values, lastPosition, isIncomplete } = partlyDecoded(error);
    if (isIncomplete) return { values, used: lastPosition };
    const hint = String(error).includes('Indefinite length')
      ? '; indefinite-length strings are not supported'
      : '';
    throw malformedInput(`byte ${start + lastPosition}`, `cannot decode the CBOR entry${hint}`);
  }
}

/** The part of a sequence that the library has decoded before an error. */
function partlyDecoded(error: unknown): {
  readonly values: readonly unknown[];
  readonly lastPosition: number;
  readonly isIncomplete: boolean;
} {
  const properties: Readonly<Record<string, unknown>> = typeof error === 'object' ? { ...error } : {};
  const { values, lastPosition, incomplete } = properties;
  return {
    values: Array.isArray(values) ? values : [],
    lastPosition: typeof lastPosition === 'number' ? lastPosition : 0,
    isIncomplete: incomplete === true,
  };
}

interface ArrayHeader {
  readonly bytes: number;
  /** The number of elements; `undefined` if a stop code ends the array. */
  readonly count: number | undefined;
}

const ARRAY = 0x80;
/** The additional information in the initial byte. Values below `ONE_BYTE` are the count itself. */
const [ONE_BYTE, EIGHT_BYTES, UNTIL_STOP] = [0x18, 0x1b, 0x1f];
/** The self-describe tag, which some encoders write first to mark the data as CBOR. */
const MARK = Buffer.from('d9d9f7', 'hex');

/** The array header with which `bytes` begin; `undefined` if they do not begin with an array. */
function arrayHeaderOf(bytes: Uint8Array): ArrayHeader | undefined {
  const start = MARK.equals(bytes.subarray(0, MARK.length)) ? MARK.length : 0;
  const size = (bytes[start] ?? 0) - ARRAY;
  if (size === UNTIL_STOP) return { bytes: start + 1, count: undefined };
  if (size < 0 || size > EIGHT_BYTES) return undefined;
  if (size < ONE_BYTE) return { bytes: start + 1, count: size };
  const hex = Buffer.from(bytes.subarray(start + 1, start + 1 + 2 ** (size - ONE_BYTE))).toString('hex');
  return { bytes: start + 1 + hex.length / 2, count: Number(`0x0${hex}`) };
}
