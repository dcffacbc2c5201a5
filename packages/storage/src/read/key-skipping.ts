/**
 * Counts the first keys of a range without reading their records: the ordered index counts a leaf at a time. It also has expired
 * keys, and knows nothing of a snapshot, so the count is corrected by those keys and by the ones written since. The caller holds
 * the writer lock for each step.
 */
import { Buffer } from 'node:buffer';

import { CodedError } from '@htkv/base';

import { decodeRecordHeader, recordKey } from '../format/record.ts';
import type { StoredValueHead } from '../format/stored-record.ts';
import { ExpiredRecords } from '../index/expired-records.ts';
import type { IndexContext } from '../index/index-context.ts';
import { isInRange, rangeUpTo, type KeyRange } from '../index/ordered/key-tree/key-range.ts';
import type { LogLocation } from '../index/walk/log-walk.ts';
import { Field } from '../threads/store-fields.ts';
import type { RecordView } from './record-view.ts';

/** Corrections that take a few milliseconds: keys that were written since, and the records that are walked for those. */
const CORRECTIONS_MAX = 65_536;
/** A step reads so many expired records, or makes so many reads of files. */
const RECORDS_PER_STEP = 2048;
const FILE_READS_PER_STEP = 64;
/** Reading one record takes as long as testing so many expiry times, or comparing so many keys. */
const KEYS_PER_RECORD = 16;
const TIMES_PER_RECORD = 96;

export interface SkipQuery {
  readonly reverse: boolean;
  /** The most keys to count. */
  readonly limit: number;
  /** Keys that expire by this time do not count. */
  readonly now: number;
  readonly view: RecordView;
  /** For a snapshot, which must pin `sequence`. `written` is needed once there are later writes. */
  readonly asOf?: { readonly sequence: number; readonly written: WrittenKeys | undefined } | undefined;
}

interface SkippedKeys {
  readonly count: number;
  /** The key after which the range continues; undefined at its end. */
  readonly lastKey: Uint8Array | undefined;
  /** Whether an expired key was left out. */
  readonly hasExpired: boolean;
}

/** The result is undefined if the records have to be read after all, because that is faster or the only way to know. */
export type SkipSteps = Generator<undefined, SkippedKeys | undefined, undefined>;

/** Counts the state of its first step, for which the ordered index must be complete. */
export function* skipKeys(context: IndexContext, range: KeyRange, query: SkipQuery): SkipSteps {
  const { reverse, limit, now } = query;
  const { count: listed, lastKey } = context.index.ordered.skip(range, reverse, limit);
  const part = lastKey === undefined ? range : rangeUpTo(range, lastKey, reverse);
  try {
    const added = countAdded(context, range, part, query, listed);
    const expired = added === undefined ? undefined : yield* countExpired(context, part, now, listed);
    if (expired === undefined) return undefined;
    const count = listed - expired - added!;
    return count > limit ? undefined : { count, lastKey, hasExpired: expired > 0 };
  } catch (error) {
    // Damage is reported by the reads that it concerns.
    if (error instanceof CodedError) return undefined;
    throw error;
  }
}

/** The keys that are written from its creation on, of a range that may only shrink. */
export class WrittenKeys {
  readonly #context: IndexContext;
  readonly #rollbacks: number;
  readonly #keys = new Map<string, Uint8Array>();
  #walked: LogLocation;

  constructor(context: IndexContext) {
    this.#context = context;
    this.#rollbacks = context.control.get(Field.rollbacks);
    this.#walked = context.walk.end;
  }

  /** They may include others, such as those that compaction has copied. Undefined if they are too many, or not known. */
  in(range: KeyRange): ReadonlyMap<string, Uint8Array> | undefined {
    const { walk, control } = this.#context;
    if (control.get(Field.rollbacks) !== this.#rollbacks) return undefined;
    const reached = walk.visit(this.#walked, CORRECTIONS_MAX, ({ bytes, view }, from) => {
      const header = decodeRecordHeader(view, from)!;
      const key = recordKey(bytes, from, header);
      if (header.system !== range.system || !isInRange(key, range)) return;
      this.#keys.set(Buffer.from(key).toString('latin1'), key.slice());
    });
    if (reached === undefined || !walk.isEnd(reached) || this.#keys.size > CORRECTIONS_MAX) return undefined;
    this.#walked = reached;
    return this.#keys;
  }
}

/** By how many keys `part` has grown since the snapshot. */
function countAdded(
  { control }: IndexContext,
  range: KeyRange,
  part: KeyRange,
  { asOf, view, now }: SkipQuery,
  listed: number,
): number | undefined {
  if (asOf === undefined || asOf.sequence >= control.get(Field.lastSequence)) return 0;
  const written = asOf.written?.in(range);
  if (written === undefined || written.size > listed * KEYS_PER_RECORD) return undefined;
  const present = (head: StoredValueHead | undefined): number =>
    head === undefined || head.deleted || (head.expiresAt ?? Infinity) <= now ? 0 : 1;
  let added = 0;
  for (const key of written.values())
    if (isInRange(key, part)) added += present(view.head(key)) - present(view.head(key, asOf.sequence));
  return added;
}

/** How many of the `listed` keys of `part` have expired. O(keys with an expiry time), and a record for each expired one. */
function* countExpired(
  context: IndexContext,
  part: KeyRange,
  now: number,
  listed: number,
): Generator<undefined, number | undefined, undefined> {
  const { index, reader, control, segments } = context;
  if (listed === 0 || control.get(Field.keysWithExpiry) === 0) return 0;
  if (index.ordered.hasOmitted || !index.counts.hasFewExpired(now, listed * TIMES_PER_RECORD, listed))
    return undefined;
  const expired = new ExpiredRecords(context, now, listed + 1);
  if (expired.addresses.length > listed) return undefined;
  const { addresses } = expired;
  let count = 0;
  for (let at = 0; at < addresses.length;) {
    if (at > 0) yield;
    const end = Math.min(addresses.length, at + RECORDS_PER_STEP);
    const readsMax = reader.coldReads + FILE_READS_PER_STEP;
    for (let checkedSlot = -1; at < end && reader.coldReads < readsMax; at += 1) {
      const slot = segments.addresses.slotOf(addresses[at]!);
      if (slot !== checkedSlot && !expired.isInLog(addresses[at]!)) return undefined;
      checkedSlot = slot;
      reader.open(addresses[at]!);
      const { image, keyStart, keyLength } = reader;
      if (reader.system === part.system && isInRange(image, part, keyStart, keyLength)) count += 1;
    }
  }
  return count;
}
