/**
 * Fetches from a local store in one step, and without an array for each key and value. It decides nothing: its callers treat what
 * it returns as they do the arrays of any other store. They call it between `markCopies` and `releaseCopies`.
 */
import type { Awaitable, KvStore, RangeOptions } from '@htkv/store';
import {
  backendOf,
  checkRange,
  endOfParts,
  lendJoined,
  lendTuple,
  type CheckedRange,
  type HeldState,
  type LentRanges,
  type LentReads,
  type LocalReader,
  type LocalStore,
  type Take,
  type TakenRange,
} from '@htkv/store/internal';

import {
  addCopy,
  endOf,
  keptFrom,
  markCopies,
  releaseCopies,
  sourceOf,
  startOf,
  viewOf,
  type Copied,
} from '../base/copies.ts';
import { restOf, withPrefix } from '../base/cursor.ts';
import { SeenKeys } from '../base/seen-keys.ts';
import type { Terms } from '../catalog/definitions.ts';
import type { Index, IndexLayout, InPlaceCodec } from '../catalog/layout.ts';
import { UNUSUAL, UsualReader } from '../encodings/usual-cbor-reader.ts';
import { Decoded, type Fetched, type IndexBatch, type Reader, type UniqueEntry } from './fetched.ts';

/** Longer keys are left to the checks of the store. */
const LENT_KEY_BYTES_MAX = 4_096;

/** A document that is unusual, as one with a typed array, is mostly followed by others. So many are not tried in place. */
const UNTRIED_AFTER_UNUSUAL = 8;

const ENTRIES_PER_STEP = 1_024;

/** For each memory of an engine. */
const readers = new WeakMap<Int32Array, UsualReader>();

export class DirectReads {
  readonly #layout: IndexLayout;
  readonly #codec: InPlaceCodec;
  readonly #prefix: Uint8Array;
  /** The layout's latest catalog, and its bytes as words. */
  #catalog: Uint8Array | undefined;
  #catalogWords = new Int32Array();
  /** The entry that was last found to have these bytes. */
  #catalogEntry: unknown;
  #untried = 0;

  constructor(layout: IndexLayout, codec: InPlaceCodec) {
    this.#layout = layout;
    this.#codec = codec;
    this.#prefix = layout.keys.bytes;
  }

  /** The value of a key of the program. */
  value(key: unknown): Fetched | undefined | 'unknown' {
    const local = this.#layout.backend.reader();
    if (local === undefined) return 'unknown';
    const whole = lendTuple(this.#prefix, this.#codec.partsOfKey(key));
    return whole.length > LENT_KEY_BYTES_MAX ? 'unknown' : local.takeValue(whole, this.#decode);
  }

  /** Like the following methods, it returns undefined if the store has to be asked. */
  uniqueEntry(index: Index, terms: Terms): UniqueEntry | undefined {
    const local = this.#layout.backend.reader();
    if (local === undefined) return undefined;
    const entryKey = lendTuple(index.prefix, terms, true);
    if (entryKey.length > LENT_KEY_BYTES_MAX) return undefined;
    const key = local.takeValue(entryKey, addCopy);
    const catalog = this.#catalogIn(local);
    if (key === 'unknown' || catalog === 'unknown') return undefined;
    if (key === undefined) return { catalog, key, value: undefined };
    const whole = lendJoined(this.#prefix, sourceOf(key), startOf(key), endOf(key));
    const value = whole.length > LENT_KEY_BYTES_MAX ? 'unknown' : local.takeValue(whole, this.#decode);
    return value === 'unknown' ? undefined : { catalog, key, value };
  }

  /** The lent reads of the store or of a state of it, if they can read `range` without blocking for the ordered index. */
  lenderOf(reader: Reader, range: CheckedRange): LentReads | undefined {
    const lent = this.#lent(reader, range);
    return lent?.advanceOrder(range) === true ? lent : undefined;
  }

  /** Values are decoded only for the first `wanted` keys, and not read without it. */
  keyRange(ranges: LentRanges, range: CheckedRange, wanted: number | undefined): TakenRange<Copied, Fetched> {
    let left = wanted ?? 0;
    const take: Take<Fetched> = (words, from, length) =>
      (left -= 1) < 0 ? addCopy(words, from, length) : this.#decode(words, from, length);
    return ranges.takeRange(
      range,
      addCopy,
      wanted === undefined ? undefined : wanted < range.limit ? take : this.#decode,
    );
  }

  /** `LocalStore.readInSlices` for steps that read parts of `range`. */
  readInSlices<Result>(
    reader: Reader,
    range: CheckedRange,
    begin: (ranges: LentRanges) => () => Result | undefined,
  ): Awaitable<Result> | undefined {
    return this.#lent(reader, range)?.readInSlices(begin, range.signal);
  }

  /** The first `most` distinct documents of a range of terms, in one state, and the range that follows the last of them. */
  passDistinct(
    reader: Reader,
    index: Index,
    range: CheckedRange,
    most: number,
  ): Awaitable<{ readonly seen: SeenKeys; readonly rest: CheckedRange } | undefined> {
    const { prefix, unique } = index;
    const begin = (ranges: LentRanges) => {
      const seen = new SeenKeys();
      let rest = range;
      return () => {
        const limit = Math.min(most, ENTRIES_PER_STEP);
        const mark = markCopies();
        try {
          const { keys: entries, values: owners } = ranges.takeRange(
            withPrefix(prefix, rest, limit),
            addCopy,
            unique ? addCopy : undefined,
          );
          let used = 0;
          for (; used < entries.length && seen.size < most; used += 1) {
            const key = (unique ? owners : entries)[used]!;
            seen.add(sourceOf(key), Math.min(keyStartOf(index, key), endOf(key)), endOf(key));
          }
          const last = used === entries.length && used < limit ? undefined : entries[used - 1];
          rest =
            last === undefined
              ? { ...rest, isEmpty: true }
              : restOf(rest, keptFrom(last, startOf(last) + prefix.length));
          return rest.isEmpty || seen.size === most ? { seen, rest } : undefined;
        } finally {
          releaseCopies(mark);
        }
      };
    };
    return this.readInSlices(reader, withPrefix(prefix, range, most), begin);
  }

  /** Of the present state, it returns nothing that a pending write concerns. */
  indexRange(
    reader: Reader,
    index: Index,
    range: CheckedRange,
    needsCatalog: boolean,
  ): IndexBatch | undefined {
    const { unique } = index;
    const local = this.lenderOf(reader, range);
    const unsynced = reader === this.#layout.root ? this.#layout.backend.unsynced() : undefined;
    const pending = unsynced?.isPending === true ? unsynced : undefined;
    if (local === undefined) return undefined;
    if (
      pending !== undefined &&
      (pending.concernsRange(range.keys) || pending.concerns(this.#layout.catalogKey))
    )
      return undefined;
    // An entry ends with the key of its document unless the index is unique, so its own record need not be read.
    const { keys: entries, values: owners } = local.takeRange(range, addCopy, unique ? addCopy : undefined);
    const keys = unique ? owners : entries;
    const keyStarts: number[] = [];
    for (const key of keys) {
      const end = endOf(key);
      const keyStart = keyStartOf(index, key);
      if (keyStart > end || end - keyStart > LENT_KEY_BYTES_MAX) return undefined;
      keyStarts.push(keyStart);
    }
    const keyAt = (at: number): Uint8Array =>
      lendJoined(this.#prefix, sourceOf(keys[at]!), keyStarts[at]!, endOf(keys[at]!));
    if (pending !== undefined && keys.some((_, at) => pending.concerns(keyAt(at)))) return undefined;
    const catalog = needsCatalog ? this.#catalogOf(reader, local) : undefined;
    const values = local.takeValues(keys.length, keyAt, this.#decode);
    return { catalog, entries, keys, keyStarts, values };
  }

  #lent(reader: Reader, range: CheckedRange): LentReads | undefined {
    const { root, backend } = this.#layout;
    const local = isLendable(range) ? backend.local() : undefined;
    return reader === root ? local : local && (reader as HeldState).lent;
  }

  /** A state that lends its memory is synchronous. */
  #catalogOf(reader: Reader, lent: LentReads): Uint8Array | undefined {
    const { root, catalogKey } = this.#layout;
    return reader === root
      ? this.#catalogIn<never>(lent as LocalStore)
      : (reader.get(catalogKey) as Uint8Array | undefined);
  }

  /** The stored catalog. It is not copied if it is the one that was read last. */
  #catalogIn<Unknown extends 'unknown'>(local: LocalReader<Unknown>): Uint8Array | undefined | Unknown {
    const { catalogKey, latestValue } = this.#layout;
    if (latestValue !== undefined) {
      if (latestValue !== this.#catalog) {
        this.#catalog = latestValue;
        this.#catalogEntry = undefined;
        this.#catalogWords = new Int32Array(Math.ceil(latestValue.length / 4));
        new Uint8Array(this.#catalogWords.buffer).set(latestValue);
      }
      const steady = (local as Partial<LocalStore>).steadyEntry?.(catalogKey);
      if (typeof steady === 'object' && steady === this.#catalogEntry) return latestValue;
      const difference = local.takeValue(catalogKey, this.#differenceFromCatalog);
      if (typeof difference !== 'number') return difference;
      if (difference === 0) {
        this.#catalogEntry = steady;
        return latestValue;
      }
    }
    const stored = local.takeValue(catalogKey, addCopy);
    return typeof stored === 'number' ? viewOf(stored) : stored;
  }

  /** A `Take` that only compares. */
  readonly #differenceFromCatalog = (words: Int32Array, from: number, length: number): number => {
    const catalog = this.#catalogWords;
    let difference = length ^ this.#catalog!.length;
    for (let word = 0; word < catalog.length; word += 1) difference |= catalog[word]! ^ words[from + word]!;
    return difference;
  };

  readonly #decode: Take<Fetched> = (words, from, length) => {
    if (this.#untried > 0) {
      this.#untried -= 1;
      return addCopy(words, from, length);
    }
    let reader = readers.get(words);
    if (reader === undefined) readers.set(words, (reader = new UsualReader(words)));
    try {
      const document = this.#codec.readUsual(reader, 4 * from, 4 * from + length);
      if (document !== UNUSUAL) return new Decoded(document);
    } catch {
      // `decodeValue` reports it.
    }
    this.#untried = UNTRIED_AFTER_UNUSUAL;
    return addCopy(words, from, length);
  };
}

/**
 * A short range of `root` if reading it there would wait for the disk, and otherwise undefined. It is for the checks of types, whose
 * sample no program sees, and which must not hold up a transaction.
 */
export function sampleAtOnce(
  root: KvStore,
  options: RangeOptions,
  hasValues: boolean,
): TakenRange<Uint8Array, Uint8Array> | undefined {
  const backend = backendOf(root);
  const local = backend.unsynced()?.isPending === true ? backend.local() : undefined;
  if (local === undefined) return undefined;
  const range = checkRange(options);
  return local.advanceOrder(range)
    ? local.takeRange(range, copyOf, hasValues ? copyOf : undefined)
    : undefined;
}

function copyOf(words: Int32Array, from: number, length: number): Uint8Array {
  return new Uint8Array(words.buffer, words.byteOffset + 4 * from, length).slice();
}

/** Where the key of a document begins: in the value of a unique entry, or in the key of any other. */
function keyStartOf({ prefix, unique }: Index, copied: Copied): number {
  const start = startOf(copied);
  return unique ? start : endOfParts(sourceOf(copied), start + prefix.length, endOf(copied)) + 1;
}

function isLendable({ keys: { lower, upper }, isEmpty }: CheckedRange): boolean {
  return !isEmpty && Math.max(lower?.length ?? 0, upper?.length ?? 0) <= LENT_KEY_BYTES_MAX;
}
