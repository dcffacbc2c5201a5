/**
 * Records in memory, for the state machine and as a view. Every byte array is copied on the way in and on the way
 * out, so no caller shares a buffer with it.
 *
 * Lookups cost O(length of the key). Iterating sorts the keys again only if there are new ones since the last time.
 */

import { assert, compareBytes } from '@htkv/base';
import { copyBytes, valueOutside } from '@htkv/base/internal';

import { keyText } from '../bytes/key-text.ts';
import type { KeyBounds } from '../command/command.ts';
import type { Entry, EntryHead, Tombstone } from '../command/entry.ts';
import { BEFORE_EVERY_EXPIRY, isPresent } from '../command/entry.ts';
import type { Mutation, StatePort } from '../command/state-port.ts';
import type { SnapshotRecord, StateView } from './state-view.ts';

/** Invariant: never changed once stored; a write replaces it. `value` is `undefined` exactly for tombstones. */
interface StoredRecord extends EntryHead {
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined;
  readonly system: true | undefined;
  readonly outside?: true | undefined;
}

export class MemoryEntries implements StatePort, StateView {
  readonly #records: Map<string, StoredRecord> = new Map();
  #size = 0;
  #latestVersion = 0;
  #offloadedCount = 0;
  /** All keys in order, or `undefined` if keys were added since it was made. */
  #sortedTexts: readonly string[] | undefined = [];

  get size(): number {
    return this.#size;
  }

  latestVersion(): number {
    return this.#latestVersion;
  }

  head(key: Uint8Array, system?: true): EntryHead | undefined {
    return this.#records.get(keyText(key, system));
  }

  *headsIn(range: KeyBounds): Generator<[key: Uint8Array, header: EntryHead], void, undefined> {
    for (const record of this.#sorted(({ key }) => isWithin(range, key), range.system))
      yield [record.key, record];
  }

  commit(mutations: readonly Mutation[]): void {
    for (const mutation of mutations) this.#replace(mutation);
  }

  get(key: Uint8Array, now: number = BEFORE_EVERY_EXPIRY): Uint8Array | undefined {
    const record = this.#records.get(keyText(key));
    if (!isPresent(record, now)) return undefined;
    if (record.outside === true) throw valueOutside();
    return valueOf(record);
  }

  has(key: Uint8Array, now: number = BEFORE_EVERY_EXPIRY): boolean {
    return isPresent(this.#records.get(keyText(key)), now);
  }

  getEntry(key: Uint8Array, now: number = BEFORE_EVERY_EXPIRY): Entry | undefined {
    const record = this.#records.get(keyText(key));
    return isPresent(record, now) ? entryOf(record) : undefined;
  }

  entries(now: number = BEFORE_EVERY_EXPIRY): IterableIterator<[key: Uint8Array, entry: Entry]> {
    return entriesOf(this.#sorted((record) => isPresent(record, now)));
  }

  tombstones(): IterableIterator<[key: Uint8Array, tombstone: Tombstone]> {
    return tombstonesOf(this.#sorted((record) => record.deleted));
  }

  *systemRecords(): IterableIterator<SnapshotRecord> {
    for (const record of this.#sorted(() => true, true)) {
      const { key, version, timestamp } = record;
      yield [copyBytes(key), record.deleted ? { deleted: true, version, timestamp } : entryOf(record)];
    }
  }

  hasValuesOutside(): boolean {
    return this.#offloadedCount > 0;
  }

  #replace(mutation: Mutation): void {
    const text = keyText(mutation.key, mutation.system);
    const previous = this.#records.get(text);
    if (previous === undefined) this.#sortedTexts = undefined;
    const record = recordOf(mutation, previous?.key ?? copyBytes(mutation.key));
    this.#records.set(text, record);
    if (previous?.outside === true) this.#offloadedCount -= 1;
    if (record.outside === true) this.#offloadedCount += 1;
    if (mutation.version > this.#latestVersion) this.#latestVersion = mutation.version;
    if (mutation.system === true) return;
    if (previous !== undefined && !previous.deleted) this.#size -= 1;
    if (mutation.type === 'set') this.#size += 1;
  }

  /** The current records of one key space for which `isWanted` is true, in key order. */
  #sorted(isWanted: (record: StoredRecord) => boolean, system?: true): readonly StoredRecord[] {
    this.#sortedTexts ??= [...this.#records.keys()].toSorted();
    const wanted: StoredRecord[] = [];
    for (const text of this.#sortedTexts) {
      const record = this.#records.get(text);
      if (record !== undefined && record.system === system && isWanted(record)) wanted.push(record);
    }
    return wanted;
  }
}

function isWithin({ gt, gte, lt, lte }: KeyBounds, key: Uint8Array): boolean {
  if (gt !== undefined && compareBytes(key, gt) <= 0) return false;
  if (gte !== undefined && compareBytes(key, gte) < 0) return false;
  if (lt !== undefined && compareBytes(key, lt) >= 0) return false;
  return lte === undefined || compareBytes(key, lte) <= 0;
}

function recordOf(mutation: Mutation, key: Uint8Array): StoredRecord {
  const { version, timestamp, system } = mutation;
  if (mutation.type === 'delete') {
    return { key, value: undefined, version, timestamp, expiresAt: undefined, deleted: true, system };
  }
  const { value, expiresAt, move } = mutation;
  const outside = move === 'outside' ? true : undefined;
  return { key, value: copyBytes(value), version, timestamp, expiresAt, deleted: false, system, outside };
}

function valueOf(record: StoredRecord): Uint8Array {
  assert(record.value !== undefined, 'a present record has a value');
  return copyBytes(record.value);
}

function entryOf(record: StoredRecord): Entry {
  const { version, timestamp, expiresAt } = record;
  const value = valueOf(record);
  const entry: Entry =
    expiresAt === undefined ? { value, version, timestamp } : { value, version, timestamp, expiresAt };
  return record.outside === true ? { ...entry, outside: true } : entry;
}

function* entriesOf(records: readonly StoredRecord[]): IterableIterator<[key: Uint8Array, entry: Entry]> {
  for (const record of records) yield [copyBytes(record.key), entryOf(record)];
}

function* tombstonesOf(
  records: readonly StoredRecord[],
): IterableIterator<[key: Uint8Array, tombstone: Tombstone]> {
  for (const { key, version, timestamp } of records)
    yield [copyBytes(key), { deleted: true, version, timestamp }];
}
