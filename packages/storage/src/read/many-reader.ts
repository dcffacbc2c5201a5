/**
 * Reads the values of many keys in groups, whose records are found together (`group-lookup.ts`).
 *
 * It takes no lock. Instead of validating each record, it validates once per group that no page was evicted
 * and nothing became visible meanwhile. Values that are not in the log are read one by one.
 */
import { expiryAt, flagsAt, isDeleteAt, RecordFlag, valueLengthAt, valueStartAt } from '../format/record.ts';
import type { IndexContext } from '../index/index-context.ts';
import { PackedKeys } from '../index/ordered/key-tree/packed-keys.ts';
import { BY_ITSELF, GROUP, GroupLookup } from './group-lookup.ts';
import type { RecordView } from './record-view.ts';

export class ManyReader {
  readonly #context: IndexContext;
  readonly #view: RecordView;
  readonly #lookup: GroupLookup;
  readonly #keys = new PackedKeys();

  /** Reads the keys of the space that `view` reads. */
  constructor(context: IndexContext, view: RecordView) {
    this.#context = context;
    this.#view = view;
    this.#lookup = new GroupLookup(context.ring, context.index);
  }

  /**
   * As `RecordView.value` for each key, in order. The values are not a snapshot: each is current at a moment
   * of its own.
   */
  values(
    keys: readonly Uint8Array[],
    hasExpired: (expiresAt: number) => boolean,
  ): (Uint8Array | undefined)[] {
    const values: (Uint8Array | undefined)[] = [];
    for (let first = 0; first < keys.length; first += GROUP) {
      this.#group(keys, first, Math.min(keys.length - first, GROUP), hasExpired, values);
    }
    return values;
  }

  #group(
    keys: readonly Uint8Array[],
    first: number,
    count: number,
    hasExpired: (expiresAt: number) => boolean,
    values: (Uint8Array | undefined)[],
  ): void {
    const { ring, seqlock } = this.#context;
    const { version } = seqlock;
    const { evictions } = ring;
    const { places } = this.#lookup;
    if ((version & 1) === 1 || count === 1) places.fill(BY_ITSELF, 0, count);
    else this.#find(keys, first, count);
    for (let index = 0; index < count; index += 1) values.push(this.#take(index, hasExpired));
    const isValid = seqlock.isAt(version) && ring.evictions === evictions;
    for (let index = 0; index < count; index += 1) {
      if (isValid && places[index]! !== BY_ITSELF) continue;
      values[first + index] = this.#view.value(keys[first + index]!, hasExpired);
    }
  }

  #find(keys: readonly Uint8Array[], first: number, count: number): void {
    const packed = this.#keys;
    packed.clear();
    for (let index = first; index < first + count; index += 1) packed.add(keys[index]!);
    this.#lookup.find(packed, 0, count, this.#view.system);
  }

  /** The value of the record that was found; the caller validates it later. */
  #take(index: number, hasExpired: (expiresAt: number) => boolean): Uint8Array | undefined {
    const { words, bytes } = this.#context.ring;
    const at = this.#lookup.places[index]!;
    if (at < 0) return undefined;
    if ((flagsAt(words, at) & (RecordFlag.separated | RecordFlag.outside)) !== 0) {
      this.#lookup.places[index] = BY_ITSELF;
      return undefined;
    }
    if (isDeleteAt(words, at)) return undefined;
    const expiry = expiryAt(words, at);
    if (expiry !== undefined && hasExpired(expiry)) return undefined;
    const start = valueStartAt(words, at);
    return bytes.slice(start, start + valueLengthAt(words, at));
  }
}
