/** The reading calls of an engine. Each sees the state at its moment, takes no lock, and leaves nothing behind. */
import { BEFORE_EVERY_EXPIRY, isExpired, type Entry } from '@htkv/state';
import type { EntryHead, EntryParts, KeyReads } from '@htkv/storage';

import type { Clock } from '../base/clock.ts';
import { entryOf, heldEntryOf, valueOf } from '../base/entry-of.ts';
import { engineClosed } from '../base/failure.ts';
import { ReadMarks } from '../base/read-marks.ts';
import { checkTarget, keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { allKeyBytes } from '../input/many-input.ts';
import { TextScratch } from '../input/text-scratch.ts';
import { EntryRangeReader, type ToItem } from '../range/entry-range-reader.ts';
import type { RangeReader } from '../range/range-reader.ts';
import { rangeSourceOf, type RangeSource } from '../range/range-source.ts';
import { checkRange, type RangeOptions } from '../range/range.ts';

/** The parts of an engine that reading uses. */
export interface ReadingParts {
  readonly store: KeyReads;
  readonly clock: Clock;
  /** Those of the thread that opened the engine, in one that has joined it. */
  readonly marks?: ReadMarks | undefined;
}

export abstract class ReadingEngine {
  readonly #store: KeyReads;
  readonly #clock: Clock;
  readonly #source: RangeSource;
  /** Whether an expiry time has passed. If so, the time is saved, so that the entry stays expired. */
  readonly #hasExpired: (expiresAt: number) => boolean;
  readonly #scratch = new TextScratch();
  #marks: ReadMarks | undefined;
  protected isClosed = false;

  /** Takes {@link ReadingParts}. The type does not say so, because the parts of an engine are internal. */
  constructor(made: object) {
    const { store, clock, marks } = made as ReadingParts;
    this.#marks = marks;
    this.#store = store;
    this.#clock = clock;
    this.#hasExpired = (expiresAt) => {
      const now = clock.now();
      if (!isExpired({ expiresAt }, now)) return false;
      store.noteTime(now);
      return true;
    };
    const requireOpen = (): void => this.requireOpen();
    this.#source = rangeSourceOf(store, { requireOpen, hasExpired: this.#hasExpired });
  }

  get size(): number {
    this.requireOpen();
    const now = this.#clock.now();
    const size = this.#store.liveKeys(now);
    if (size < this.#store.liveKeys(BEFORE_EVERY_EXPIRY)) this.#store.noteTime(now);
    return size;
  }

  /** How many reads of this thread went to a file since it opened the store. */
  get coldReads(): number {
    return this.#store.view.coldReads;
  }

  get(key: BytesLike): Uint8Array | undefined {
    this.requireOpen();
    const { view } = this.#store;
    const value = view.value(this.#scratch.key(key), this.#hasExpired);
    if (this.#marks !== undefined) this.#marks.note(view.lastHash);
    return value;
  }

  /** The marks that reads of single values leave, in every thread, by the {@link hashOf} their keys. For a tier. */
  readMarks(): ReadMarks {
    return (this.#marks ??= ReadMarks.forKeys(this.#store.liveKeys(BEFORE_EVERY_EXPIRY)));
  }

  /** A number for `key` with 32 bits, the same as long as the store exists. */
  hashOf(key: BytesLike): number {
    this.requireOpen();
    return this.#store.view.hashOf(keyBytes(key));
  }

  getString(key: BytesLike): string | undefined {
    this.requireOpen();
    const { view } = this.#store;
    const text = view.text(this.#scratch.key(key), this.#hasExpired);
    if (this.#marks !== undefined) this.#marks.note(view.lastHash);
    return text;
  }

  getMany(keys: Iterable<BytesLike>): (Uint8Array | undefined)[] {
    this.requireOpen();
    const all = allKeyBytes(keys);
    const values = this.#store.many.values(all, this.#hasExpired);
    const marks = this.#marks;
    if (marks !== undefined && marks.stamp !== 0)
      for (const key of all) marks.note(this.#store.view.hashOf(key));
    return values;
  }

  getInto(key: BytesLike, target: Uint8Array, offset = 0): number | undefined {
    this.requireOpen();
    checkTarget(target, offset);
    const { view } = this.#store;
    const length = view.valueInto(this.#scratch.key(key), this.#hasExpired, target, offset);
    this.#marks?.note(view.lastHash);
    return length < 0 ? undefined : length;
  }

  has(key: BytesLike): boolean {
    this.requireOpen();
    return this.#source.liveHead(this.#scratch.key(key)) !== undefined;
  }

  /** Whether each of `keys` is present, in their order; each is looked up at a moment of its own. */
  hasMany(keys: Iterable<BytesLike>): boolean[] {
    this.requireOpen();
    return allKeyBytes(keys).map((key) => this.#source.liveHead(key) !== undefined);
  }

  getEntry(key: BytesLike): Entry | undefined {
    this.requireOpen();
    const found = this.#source.liveEntry(this.#scratch.key(key));
    if (found === undefined) return undefined;
    const entry = entryOf(found, found.value);
    this.#marks?.note(this.#store.view.lastHash);
    return entry;
  }

  /**
   * What the store itself holds of a key: as {@link getEntry}, but of a value that lies outside of it, the place, with
   * `outside`. For the tier that moved it there.
   */
  getHeld(key: BytesLike): Entry | undefined {
    this.requireOpen();
    const found = this.#source.liveEntry(keyBytes(key));
    return found === undefined ? undefined : heldEntryOf(found, found.value);
  }

  getPrefix(prefix: BytesLike): [key: Uint8Array, value: Uint8Array][] {
    return this.entries({ prefix: keyBytes(prefix, 'prefix') }).toArray();
  }

  entries(range?: RangeOptions): RangeReader<[key: Uint8Array, value: Uint8Array]> {
    return this.#reader(range, { values: true }, (key, value, head) => [key, valueOf(head, value)]);
  }

  keys(range?: RangeOptions): RangeReader<Uint8Array> {
    return this.#reader(range, { values: false }, (key) => key);
  }

  values(range?: RangeOptions): RangeReader<Uint8Array> {
    return this.#reader(range, { values: true }, (_, value, head) => valueOf(head, value));
  }

  /** Keys and versions of a range; values are not read. */
  versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]> {
    return this.#reader(range, { values: false, heads: true }, (key, _, { version }) => [key, version]);
  }

  /** What is known of the entries of a range without their values. */
  heads(range?: RangeOptions): RangeReader<[key: Uint8Array, head: EntryHead]> {
    return this.#reader(range, { values: false, heads: true }, (key, _, head) => [key, head]);
  }

  /** Entries of a range with version, timestamp and expiry time, as {@link getEntry} returns them. */
  fullEntries(range?: RangeOptions): RangeReader<[key: Uint8Array, entry: Entry]> {
    const wanted = { values: true, heads: true };
    return this.#reader(range, wanted, (key, value, head) => [key, entryOf(head, value)]);
  }

  /** Entries of a range, as {@link getHeld} returns them. */
  heldEntries(range?: RangeOptions): RangeReader<[key: Uint8Array, entry: Entry]> {
    const wanted = { values: true, heads: true };
    return this.#reader(range, wanted, (key, value, head) => [key, heldEntryOf(head, value)]);
  }

  count(range?: RangeOptions): number {
    return this.keys(range).count();
  }

  /** Throws `ENGINE_CLOSED`, and `STORAGE_INCOMPLETE` while a snapshot is being installed. */
  protected requireOpen(): void {
    if (this.isClosed || this.#store.hasEnded) throw engineClosed();
    this.#store.filling.requireNone();
  }

  #reader<Item>(
    range: RangeOptions | undefined,
    wanted: EntryParts,
    toItem: ToItem<Item>,
  ): RangeReader<Item> {
    this.requireOpen();
    return new EntryRangeReader(this.#source, checkRange(range), wanted, toItem);
  }
}
