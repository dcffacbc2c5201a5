/**
 * Entries of a range that were read together. A reader that returns them one after the other asks before each
 * whether it has changed since.
 */
import { utf8 } from '@htkv/base';

import type { HashIndex } from '../index/hash/hash-index.ts';
import { Word, type ControlMemory } from '../threads/shared-memory.ts';
import { Field } from '../threads/store-fields.ts';
import { keyTexts } from './key-texts.ts';

/** What is known of an entry besides key and value. */
export interface EntryHead {
  readonly version: number;
  readonly timestamp: number;
  /** Milliseconds since the epoch; undefined without an expiry time. */
  readonly expiresAt: number | undefined;
  /** Length of the value, or of what says where it lies. */
  readonly valueBytes: number;
  /** The value lies outside of the store, and what is read of it says where. */
  readonly outside?: true | undefined;
}

/**
 * Numbers that are kept of each entry: version, timestamp, expiry time or 0, and length of the value, which is inverted
 * if that lies outside of the store.
 */
const NUMBERS = 4;

const NO_TEXTS: readonly (string | undefined)[] = [];

/** Keys and values are owned by the caller. */
export class CollectedEntries {
  /** Not valid where {@link keyTexts} has the key. */
  keys: Uint8Array[];
  /** If they were requested. */
  keyTexts: readonly (string | undefined)[] = NO_TEXTS;
  /** How many of the first bytes the keys lack; see `KeyRange.omitted`. */
  omitted = 0;
  /** If values were requested; undefined for a separate value. */
  readonly values: (Uint8Array | undefined)[] = [];
  /** Instead of {@link values}, if they were requested as text. */
  readonly texts: (string | undefined)[];
  /**
   * The last key that was examined, whether or not it has an entry, to continue from there. Undefined at the
   * end of the range.
   */
  lastKey: Uint8Array | undefined;
  count = 0;
  /** Only if heads were requested, or an entry has an expiry time. */
  #numbers: number[] | undefined;
  readonly #canChange: boolean;
  readonly #hasTextKeys: boolean;
  /** Key hash and address of each entry, both signed; 0 unless its record was looked up. */
  readonly #hashes: number[];
  readonly #addresses: number[];
  readonly #table: HashIndex;
  readonly #control: ControlMemory;
  readonly #flips: number;
  readonly #rollbacks: number;
  readonly #segmentsVersion: number;

  /**
   * For entries of some of these keys, in this order: the list is theirs, and the others leave it. Without `canChange`,
   * they are of a snapshot. With `hasTextKeys`, the keys may be borrowed until {@link end}.
   */
  constructor(
    keys: Uint8Array[],
    canChange: boolean,
    table: HashIndex,
    control: ControlMemory,
    hasTextKeys = false,
  ) {
    this.keys = keys;
    // With their final length, since growing them takes longer than filling them.
    this.texts = keys.map(() => undefined);
    this.#hashes = keys.map(() => 0);
    this.#addresses = this.#hashes.slice();
    this.#canChange = canChange;
    this.#hasTextKeys = hasTextKeys;
    this.#table = table;
    this.#control = control;
    this.#flips = control.words[Word.flips]!;
    this.#rollbacks = control.block.get(Field.rollbacks);
    this.#segmentsVersion = control.block.get(Field.segmentsVersion);
  }

  /** Adds an entry whose record is at `address` and has that key hash. */
  add(key: Uint8Array, value: Uint8Array | string | undefined, hash: number, address: number): void {
    const index = this.count;
    this.count = index + 1;
    this.#hashes[index] = hash;
    this.#addresses[index] = address | 0;
    this.keys[index] = key;
    if (typeof value === 'string') this.texts[index] = value;
    else this.values[index] = value;
  }

  /** Completes the entries; with `isWhole`, every key has one. */
  end(isWhole = false): this {
    if (isWhole) this.count = this.keys.length;
    else if (this.keys.length > this.count) this.keys.length = this.count;
    if (this.#hasTextKeys) this.keyTexts = keyTexts(this.keys);
    return this;
  }

  /** Notes the numbers of the entry that is added next. */
  note(version: number, timestamp: number, expiry: number, valueBytes: number, outside: boolean): void {
    const numbers = (this.#numbers ??= []);
    while (numbers.length < this.count * NUMBERS) numbers.push(0);
    numbers.push(version, timestamp, expiry, outside ? ~valueBytes : valueBytes);
  }

  /** The key at `index` as bytes, owned by the caller. */
  keyAt(index: number): Uint8Array {
    const text = this.keyTexts[index];
    return text === undefined ? this.keys[index]! : utf8(text);
  }

  /** Expiry time in milliseconds since the epoch; 0 for none. */
  expiresAt(index: number): number {
    return this.#numbers?.[index * NUMBERS + 2] ?? 0;
  }

  /** The same as {@link expiresAt}. */
  deadlineAt(index: number): number {
    return this.expiresAt(index);
  }

  /** Only if heads were requested. */
  headAt(index: number): EntryHead {
    const numbers = this.#numbers!;
    const at = index * NUMBERS;
    const expiry = numbers[at + 2]!;
    const valueBytes = numbers[at + 3]!;
    return {
      version: numbers[at]!,
      timestamp: numbers[at + 1]!,
      expiresAt: expiry === 0 ? undefined : expiry,
      valueBytes: valueBytes < 0 ? ~valueBytes : valueBytes,
      outside: valueBytes < 0 ? true : undefined,
    };
  }

  /** Whether a reader would still find the entry at `index` unchanged. May be false although it is. */
  isCurrent(index: number): boolean {
    const { words, block } = this.#control;
    if (!this.#canChange || Atomics.load(words, Word.flips) === this.#flips) return true;
    // Records do not change, but their addresses can be reused after a rollback or a removed segment.
    if (block.peek(Field.rollbacks) !== this.#rollbacks) return false;
    if (block.peek(Field.segmentsVersion) !== this.#segmentsVersion) return false;
    const address = this.#addresses[index]!;
    return address !== 0 && this.#table.holds(this.#hashes[index]!, address);
  }
}
