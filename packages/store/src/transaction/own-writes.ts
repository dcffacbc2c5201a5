/** The writes of a transaction so far, the last one of each key, and how its reads show them. */
import { compareBytes, type SingleCommand } from '@htkv/state';
import { copyBytes, isExpired } from '@htkv/state/internal';

import { ByKey } from '../base/by-key.ts';
import type { CheckedRange } from '../input/range.ts';
import { plainSet } from '../input/plain-set.ts';
import { itemAt, itemWith, rankOf, withItem, type SortedTree } from './sorted-tree.ts';

export interface OwnWrite {
  readonly key: Uint8Array;
  /** Undefined for a delete. */
  readonly value: Uint8Array | undefined;
  readonly expiresAt: number | undefined;
}

/** An entry read in a transaction. It has no version or timestamp if the transaction itself wrote it. */
export interface TransactionEntry {
  readonly value: Uint8Array;
  readonly version: number | undefined;
  readonly timestamp: number | undefined;
  readonly expiresAt?: number | undefined;
}

export class OwnWrites {
  /**
   * The number of keys. It never falls, because a delete is a write too.
   * @internal
   */
  count = 0;
  readonly #writes = new ByKey<OwnWrite>();
  /** Built by the first range that is read after a write; most transactions never need it. */
  #sorted: SortedTree<OwnWrite>;

  /** Takes ownership of the bytes. */
  add(write: OwnWrite): void {
    if (this.#writes.set(write) === undefined) this.count += 1;
    this.#sorted &&= withItem(this.#sorted, write);
  }

  get isEmpty(): boolean {
    return this.count === 0;
  }

  find(key: Uint8Array): OwnWrite | undefined {
    return this.#writes.find(key);
  }

  /** @internal */
  get sorted(): SortedTree<OwnWrite> {
    return (this.#sorted ??= this.#writes.all.reduce<SortedTree<OwnWrite>>(withItem, undefined));
  }

  /**
   * For reads that must not see the writes that follow. O(1) once a range has been read.
   * @internal
   */
  soFar(): OwnWrites {
    return new EarlierWrites(this.sorted);
  }

  /** The writes as commands, which share their bytes. */
  get commands(): SingleCommand[] {
    return this.#writes.all.map(({ key, value, expiresAt }) =>
      value === undefined ? { type: 'delete', key } : plainSet(key, value, expiresAt),
    );
  }
}

class EarlierWrites extends OwnWrites {
  readonly #tree: SortedTree<OwnWrite>;

  constructor(tree: SortedTree<OwnWrite>) {
    super();
    this.#tree = tree;
  }

  override find(key: Uint8Array): OwnWrite | undefined {
    return itemWith(this.#tree, key);
  }

  override get sorted(): SortedTree<OwnWrite> {
    return this.#tree;
  }
}

/** The value that a write gives its key at time `now`; undefined if the key is absent then. */
export function shownValue(write: OwnWrite, now: number): Uint8Array | undefined {
  return isExpired(write, now) ? undefined : write.value;
}

/** The entry that a write makes, for a read at time `now`; undefined if the key is absent then. It borrows the write's value. */
export function writtenEntry(write: OwnWrite, now: number): TransactionEntry | undefined {
  const value = shownValue(write, now);
  if (value === undefined) return undefined;
  const entry = { value, version: undefined, timestamp: undefined };
  return write.expiresAt === undefined ? entry : { ...entry, expiresAt: write.expiresAt };
}

/** {@link writtenEntry} with a copy of the value. */
export function shownEntry(write: OwnWrite, now: number): TransactionEntry | undefined {
  const entry = writtenEntry(write, now);
  return entry && { ...entry, value: copyBytes(entry.value) };
}

export type Item = [key: Uint8Array, value: Uint8Array];

/** The own writes in a range, merged into the entries of the store as these are read. */
export class MergedWrites {
  readonly count: number;
  readonly #writes: SortedTree<OwnWrite>;
  /** The rank of the first write to merge. */
  readonly #first: number;
  readonly #reverse: boolean;
  readonly #now: number;
  #next = 0;

  /** Takes the writes that exist now; `now` decides which of them have expired. */
  constructor(writes: OwnWrites, { keys, reverse }: CheckedRange, now: number) {
    const { sorted } = writes;
    const start = keys.lower === undefined ? 0 : rankOf(sorted, keys.lower, !keys.lowerInclusive);
    const end =
      keys.upper === undefined ? (sorted?.size ?? 0) : rankOf(sorted, keys.upper, keys.upperInclusive);
    this.count = Math.max(0, end - start);
    this.#writes = sorted;
    this.#first = reverse ? end - 1 : start;
    this.#reverse = reverse;
    this.#now = now;
  }

  get #current(): OwnWrite {
    return itemAt(this.#writes, this.#first + (this.#reverse ? -this.#next : this.#next));
  }

  /** Whether there is nothing left to merge. */
  get isOver(): boolean {
    return this.#next === this.count;
  }

  /** The writes before an entry of the store, and the entry, unless a write has replaced it. */
  *upTo(item: Item): Generator<Item, void, undefined> {
    for (; !this.isOver; this.#next += 1) {
      const write = this.#current;
      const order = compareBytes(write.key, item[0]) * (this.#reverse ? -1 : 1);
      if (order > 0) break;
      yield* this.#shown(write);
      if (order < 0) continue;
      this.#next += 1;
      return;
    }
    yield item;
  }

  /** The writes after the last entry. */
  *rest(): Generator<Item, void, undefined> {
    for (; !this.isOver; this.#next += 1) yield* this.#shown(this.#current);
  }

  *#shown(write: OwnWrite): Generator<Item, void, undefined> {
    const value = shownValue(write, this.#now);
    if (value !== undefined) yield [write.key.slice(), value.slice()];
  }
}
