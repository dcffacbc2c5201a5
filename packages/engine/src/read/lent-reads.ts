/** The reads of the layers in the engine's thread, which decode keys and values in the engine's memory. */
import { takeValueOf, takeValuesOf } from '@htkv/storage/internal';
import type { CheckedRange } from '@htkv/store';
import type { LendingReader, Take, TakenRange } from '@htkv/store/internal';

import type { ReadMarks } from '../base/read-marks.ts';
import { takeRange } from './entry-range-reader.ts';
import type { EntrySource, ReadContext } from './entry-source.ts';
import type { Reader } from './reader.ts';

export class LentReads implements LendingReader {
  readonly #source: EntrySource;
  readonly #keys: ReadContext['keys'];
  readonly #reader: Reader;
  readonly #engine: { readonly marks: ReadMarks | undefined };

  /** `source` is the current state. Once the engine has read marks, which need the length of a value, `reader` copies the values. */
  constructor(source: EntrySource, reader: Reader, engine: { readonly marks: ReadMarks | undefined }) {
    this.#source = source;
    this.#keys = source.context.keys;
    this.#reader = reader;
    this.#engine = engine;
  }

  takeValue<Item>(key: Uint8Array, take: Take<Item>): Item | Uint8Array | undefined {
    if (this.#engine.marks !== undefined) return this.#reader.get(key);
    const source = this.#source;
    source.requireOpen();
    return takeValueOf(this.#keys.view, key, source.hasExpired, take);
  }

  takeValues<Item>(
    count: number,
    keyAt: (index: number) => Uint8Array,
    take: Take<Item>,
  ): (Item | Uint8Array | undefined)[] {
    const source = this.#source;
    source.requireOpen();
    if (this.#engine.marks !== undefined)
      return Array.from({ length: count }, (_, index) => this.#reader.get(keyAt(index)));
    return takeValuesOf(this.#keys.many, count, keyAt, source.hasExpired, take);
  }

  takeRange<Key, Item>(
    range: CheckedRange,
    takeKey: Take<Key>,
    takeValue?: Take<Item>,
  ): TakenRange<Key, Item> {
    return takeRange(this.#source, range, takeKey, takeValue);
  }
}
