/** A state that the owner holds for this process. Its first read takes it, and it is lost with that owner. */
import type { BytesLike, Entry, RangeOptions, StoreRange } from '@htkv/store';
import {
  allKeyBytes,
  BaseState,
  checkRange,
  optionsOf,
  PagedRange,
  stateLost,
  withOwnBytes,
  type CheckedRange,
  type SkippedRange,
} from '@htkv/store/internal';

import type { Link, PlainRead, UnchangedEntries } from '../protocol/requests.ts';
import { nextSnapshotId } from './linked-snapshot.ts';
import type { Membership } from './membership.ts';

export type RangeType = 'fullEntries' | 'keys' | 'versions';
export type Listed = Uint8Array | [Uint8Array, unknown];

const PAGE_ENTRIES = 1000;

export class LinkedState extends BaseState {
  readonly #id = nextSnapshotId();
  readonly #membership: Membership;
  readonly #isSystem: boolean;
  readonly #unchanged: UnchangedEntries | undefined;
  /** The first request. Others wait for it, because it may be repeated for another owner. */
  #opening: Promise<unknown> | undefined;
  /** That of the owner which has the state. */
  #link: Link | undefined;
  #endKeeping: (() => void) | undefined;
  #isReleased = false;

  constructor(membership: Membership, isSystem: boolean) {
    super();
    this.#membership = membership;
    this.#isSystem = isSystem;
    this.#unchanged = isSystem ? undefined : membership.freeCache?.unchangedEntries();
  }

  async getEntry(key: BytesLike): Promise<Entry | undefined> {
    return (await this.#call<(Entry | undefined)[]>({ type: 'getEntries', keys: allKeyBytes([key]) }))[0];
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    const all = allKeyBytes(keys);
    return this.#readFiles(all) ?? this.#call({ type: 'getMany', keys: all });
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#range('fullEntries', range);
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#range('keys', range);
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#range('versions', range);
  }

  async skip(given: RangeOptions): Promise<SkippedRange> {
    const { signal, ...range } = optionsOf(checkRange(given));
    return this.#call({ type: 'count', range, withLast: true }, signal);
  }

  release(): void {
    if (this.#isReleased) return;
    this.#isReleased = true;
    const release = (): void => {
      (this.#link ?? this.#membership.lastLink)?.releaseSnapshot(this.#id);
      this.#endKeeping?.();
    };
    if (this.#link === undefined) this.#opening?.then(release, release);
    else release();
  }

  /** A key that has not been written since before the first request is the same in the state. An entry may have expired since. */
  #readFiles(keys: readonly Uint8Array[]): (Uint8Array | undefined)[] | undefined {
    const unchanged = this.#link === undefined || this.#isReleased ? undefined : this.#unchanged;
    if (unchanged === undefined || this.#membership.freeCache === undefined) return undefined;
    const values: (Uint8Array | undefined)[] = [];
    for (const key of keys) {
      const entry = unchanged(key);
      if (entry === 'unknown' || entry === undefined) return undefined;
      values.push(entry.value);
    }
    return values;
  }

  #range<Item extends Listed>(type: RangeType, range: RangeOptions | undefined): StoreRange<Item> {
    return requestedRange(type, checkRange(range), (request, signal) => this.#call(request, signal));
  }

  async #call<Result>(given: PlainRead, signal?: AbortSignal): Promise<Result> {
    const request = { ...withOwnBytes(given), isSystem: this.#isSystem, state: this.#id };
    if (this.#opening !== undefined && this.#link === undefined) await this.#opening;
    if (this.#isReleased) throw stateLost();
    if (this.#link !== undefined)
      return this.#membership.call({ ...request, opens: false }, signal, this.#link) as Promise<Result>;
    this.#opening = this.#membership.call({ ...request, opens: true }, signal).then((result) => {
      this.#link = this.#membership.lastLink;
      this.#endKeeping = this.#link?.keep?.();
      return result;
    });
    return this.#opening as Promise<Result>;
  }
}

/** A range whose pages are requests. */
export function requestedRange<Item extends Listed>(
  type: RangeType,
  checked: CheckedRange,
  call: <Result>(request: PlainRead, signal: AbortSignal | undefined) => Promise<Result>,
): PagedRange<Item> {
  return new PagedRange(checked, PAGE_ENTRIES, async ({ signal, ...range }, isFirst) => {
    const request: PlainRead = isFirst ? { type, range } : { type, range, isContinued: true };
    const { items, isCut } = await call<{ items: Item[]; isCut: boolean }>(request, signal);
    const last: Listed | undefined = isCut || items.length === range.limit ? items.at(-1) : undefined;
    return { items, last: Array.isArray(last) ? last[0] : last };
  });
}
