/**
 * Reads the values of many keys in groups, whose records are found together (`group-lookup.ts`).
 *
 * It takes no lock. Instead of validating each record, it validates once per group that no page was evicted
 * and nothing became visible meanwhile. Values that are not in the log are read one by one.
 */
import { RECORD_HEADER_BYTES, RecordFlag, recordLayout, RecordType } from '../format/record.ts';
import type { IndexContext } from '../index/index-context.ts';
import { PackedKeys } from '../index/ordered/key-tree/packed-keys.ts';
import { BY_ITSELF, GROUP, GroupLookup } from './group-lookup.ts';
import type { RecordView } from './record-view.ts';

const KEY_BYTES = recordLayout.fields.keyBytes.offset / 4;
const VALUE_BYTES = recordLayout.fields.valueBytes.offset / 4;
const HEADER = RECORD_HEADER_BYTES / 4;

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
    const place = this.#lookup.places[index]!;
    if (place < 0) return undefined;
    const head = words[place]!;
    const flags = head >>> 24;
    const length = words[place + KEY_BYTES]! & 0xffff;
    const keyAt = place + HEADER + ((flags & RecordFlag.expires) === 0 ? 0 : 2);
    if ((flags & (RecordFlag.separated | RecordFlag.outside)) !== 0) {
      this.#lookup.places[index] = BY_ITSELF;
      return undefined;
    }
    if (((head >>> 16) & 0xff) === RecordType.delete) return undefined;
    if ((flags & RecordFlag.expires) !== 0) {
      const expiry = (words[keyAt - 2]! >>> 0) + words[keyAt - 1]! * 2 ** 32;
      if (hasExpired(expiry)) return undefined;
    }
    const start = keyAt * 4 + ((length + 7) & ~7);
    return bytes.slice(start, start + words[place + VALUE_BYTES]!);
  }
}
