/**
 * The state of an engine at one point of its commit order, until it is disposed. Taking a snapshot copies
 * nothing; while it is open, the versions that it shows keep their space on disk. An entry that expires after
 * the snapshot was taken stays in it.
 *
 * Reads throw `ENGINE_SNAPSHOT_DISPOSED` once it is disposed, `ENGINE_CLOSED` once the engine is closed, and
 * `STORAGE_SNAPSHOT_REVOKED` if writes that it shows were rolled back since, because the disk was full.
 */
import { isExpired, type Entry } from '@htkv/state';
import type { EntryParts, LogStore, StoredEntry, StoreSnapshot } from '@htkv/storage';

import { entryOf, valueOf } from '../base/entry-of.ts';
import { snapshotDisposed } from '../base/failure.ts';
import { checkTarget, keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { allKeyBytes } from '../input/many-input.ts';
import { EntryRangeReader, type ToItem } from '../range/entry-range-reader.ts';
import type { RangeReader } from '../range/range-reader.ts';
import type { RangeSource } from '../range/range-source.ts';
import { checkRange, type RangeOptions } from '../range/range.ts';
import type { KvSnapshot } from './kv-reader.ts';

const EMPTY = new Uint8Array();

/** The functions of the engine that a snapshot uses. */
export interface SnapshotOwner {
  /** Throws `ENGINE_CLOSED`. */
  requireOpen(): void;
  readonly collectEntries: LogStore['collectEntries'];
  advanceOrder(): boolean;
  /** Records that a reader has acted on time `now`. */
  noteTime(now: number): void;
}

export class Snapshot implements KvSnapshot {
  readonly #owner: SnapshotOwner;
  readonly #shot: StoreSnapshot;
  readonly #hasExpired: (expiresAt: number) => boolean;
  /** Created when the first range is read: most transactions read none. */
  #ranges: RangeSource | undefined;
  #isDisposed = false;
  #size: number | undefined;

  constructor(owner: SnapshotOwner, shot: StoreSnapshot) {
    this.#owner = owner;
    this.#shot = shot;
    this.#size = shot.liveKeys;
    this.#hasExpired = (expiresAt) => {
      if (!isExpired({ expiresAt }, shot.takenAt)) return false;
      owner.noteTime(shot.takenAt);
      return true;
    };
  }

  /** The sequence of the last write that it shows; 0 before the first. */
  get sequence(): number {
    return this.#shot.sequence;
  }

  /** The highest version of any write up to `sequence`; 0 before the first. */
  get version(): number {
    return this.#shot.highestVersion;
  }

  /** When it was taken, by the engine's clock; milliseconds since the epoch. */
  get timestamp(): number {
    return this.#shot.takenAt;
  }

  get size(): number {
    this.#requireOpen();
    this.#shot.requireWhole();
    return (this.#size ??= this.count());
  }

  /**
   * Whether it still shows the current state, given the sequence of the last write. Requires the writer lock.
   * Where entries can expire, it is only current at the very time it was taken. Throws
   * `STORAGE_SNAPSHOT_REVOKED`.
   */
  isLatest(lastSequence: number, now: () => number): boolean {
    this.#shot.requireWhole();
    if (this.#shot.sequence !== lastSequence) return false;
    return this.#shot.liveKeys !== undefined || this.#shot.takenAt === now();
  }

  get(key: BytesLike): Uint8Array | undefined {
    this.#requireOpen();
    return this.#shot.value(keyBytes(key), this.#hasExpired);
  }

  getInto(key: BytesLike, target: Uint8Array, offset = 0): number | undefined {
    this.#requireOpen();
    checkTarget(target, offset);
    const length = this.#shot.valueInto(keyBytes(key), this.#hasExpired, target, offset);
    return length < 0 ? undefined : length;
  }

  getString(key: BytesLike): string | undefined {
    this.#requireOpen();
    return this.#shot.text(keyBytes(key), this.#hasExpired);
  }

  getMany(keys: Iterable<BytesLike>): (Uint8Array | undefined)[] {
    return allKeyBytes(keys).map((key) => this.get(key));
  }

  has(key: BytesLike): boolean {
    return this.#liveHead(keyBytes(key)) !== undefined;
  }

  /** The version of `key` if it is present; its value is not read. */
  versionOf(key: Uint8Array): number | undefined {
    return this.#liveHead(key)?.version;
  }

  getEntry(key: BytesLike): Entry | undefined {
    const found = this.#liveEntry(keyBytes(key));
    return found === undefined ? undefined : entryOf(found, found.value);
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

  versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]> {
    return this.#reader(range, { values: false, heads: true }, (key, _, { version }) => [key, version]);
  }

  /** Number of keys in a range; values are not read. O(keys of the range). */
  count(range?: RangeOptions): number {
    return this.keys(range).count();
  }

  /** Releases the snapshot; compaction may then remove what only it could see. Idempotent. */
  [Symbol.dispose](): void {
    this.#isDisposed = true;
    this.#shot.release();
  }

  get #rangeSource(): RangeSource {
    this.#ranges ??= {
      collect: (range, reverse, limit, wanted) => {
        this.#requireOpen();
        const query = { ...wanted, upTo: this.#shot.sequence };
        const entries = this.#owner.collectEntries(range, reverse, limit, query);
        this.#shot.requireWhole();
        return entries;
      },
      advanceOrder: () => {
        this.#requireOpen();
        return this.#owner.advanceOrder();
      },
      hasExpired: this.#hasExpired,
      requireOpen: () => {
        this.#requireOpen();
        // A rollback may have removed what it shows.
        this.#shot.requireWhole();
      },
      liveEntry: (key) => this.#liveEntry(key),
      liveHead: (key) => this.#liveHead(key),
    };
    return this.#ranges;
  }

  #reader<Item>(
    range: RangeOptions | undefined,
    wanted: EntryParts,
    toItem: ToItem<Item>,
  ): RangeReader<Item> {
    this.#requireOpen();
    return new EntryRangeReader(this.#rangeSource, checkRange(range), wanted, toItem);
  }

  #liveEntry(key: Uint8Array): StoredEntry | undefined {
    this.#requireOpen();
    const entry = this.#shot.entry(key);
    if (entry === undefined || entry.deleted) return undefined;
    return entry.expiresAt !== undefined && this.#hasExpired(entry.expiresAt) ? undefined : entry;
  }

  /** As {@link #liveEntry}, with an empty value. */
  #liveHead(key: Uint8Array): StoredEntry | undefined {
    this.#requireOpen();
    const head = this.#shot.head(key);
    if (head === undefined || head.deleted) return undefined;
    return head.expiresAt !== undefined && this.#hasExpired(head.expiresAt)
      ? undefined
      : { ...head, value: EMPTY };
  }

  #requireOpen(): void {
    this.#owner.requireOpen();
    if (this.#isDisposed) throw snapshotDisposed();
  }
}
