/**
 * A thread's cache of footers of sealed segments: with it, a key is found with two reads, and a missing key
 * mostly with none. Footers are loaded on first use; when the cache is full, the one loaded first is evicted.
 * If a footer is damaged, the records are searched instead.
 */
import { CodedError } from '@htkv/base';

import { corrupt, isDamage } from '../../base/failure.ts';
import { finished } from '../../base/steps.ts';
import type { AddressSpace } from '../../format/address.ts';
import { UNIT_LOG2 } from '../../format/geometry.ts';
import type { IndexEntries } from '../../format/sparse-index.ts';
import type { PageRing } from '../../segment/page-ring.ts';
import type { Segment } from '../../segment/segment.ts';
import { collectEntries, sortedByHash } from './collect-entries.ts';
import { SegmentLookup, type RangedReads } from './segment-lookup.ts';

/** Figures of one thread since it opened the store. */
export interface FooterStats {
  /** Bytes of cached footers. */
  readonly bytes: number;
  /** Searches in a segment whose Bloom filter did not exclude the key. */
  readonly lookups: number;
  /** The searches among `lookups` that found nothing. */
  readonly falsePositives: number;
}

type Footer = SegmentLookup | RecordLookup;

/** A segment, and its cached footer if there is one. */
export interface AskedSegment {
  readonly segment: Segment;
  footer: Footer | undefined;
}

export class FooterCache {
  readonly #bytesMax: number;
  readonly #ring: PageRing;
  /** Segments with a cached footer, in the order of loading. */
  readonly #kept = new Set<AskedSegment>();
  /** Ids of segments with damaged records. */
  readonly #damaged = new Set<number>();
  #bytes = 0;
  #lookups = 0;
  #falsePositives = 0;

  constructor(bytesMax: number, ring: PageRing) {
    this.#bytesMax = bytesMax;
    this.#ring = ring;
  }

  get stats(): FooterStats {
    return { bytes: this.#bytes, lookups: this.#lookups, falsePositives: this.#falsePositives };
  }

  /** Whether the segment's footer can be used to find keys. The caller holds the writer lock. */
  canFind(segment: Segment): boolean {
    try {
      return SegmentLookup.open(sourceOf(segment), this.#ring.addresses) !== undefined;
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      return false;
    }
  }

  /**
   * Address of the newest record of a key in a segment, 0 if it has none. The caller holds the writer lock.
   * Throws `STORAGE_CORRUPT` or `STORAGE_IO`.
   */
  find(asked: AskedSegment, keyHash: number, key: Uint8Array, isOf: (address: number) => boolean): number {
    if (!this.#footerOf(asked).mayHold(keyHash)) return 0;
    this.#lookups += 1;
    const address = this.#search(asked, (footer) => footer.find(keyHash, key, isOf));
    if (address === 0) this.#falsePositives += 1;
    return address;
  }

  /**
   * Addresses of the records with a hash that a segment's footer has. The caller holds the writer lock.
   * Throws `STORAGE_CORRUPT` or `STORAGE_IO`.
   */
  addressesOf(asked: AskedSegment, keyHash: number): number[] {
    return this.#search(asked, (footer) => footer.addressesOf(keyHash));
  }

  /** See {@link SegmentLookup.visitOffsets}. */
  visitOffsets(asked: AskedSegment, first: number, visit: (offset: number) => void): number | undefined {
    return this.#search(asked, (footer) => footer.visitOffsets(first, visit));
  }

  #footerOf(asked: AskedSegment): Footer {
    return asked.footer ?? this.#keep(asked, this.#load(asked.segment));
  }

  /** Searches the footer, or the records if it turns out to be damaged. */
  #search<Result>(asked: AskedSegment, search: (footer: Footer) => Result): Result {
    const footer = this.#footerOf(asked);
    try {
      return search(footer);
    } catch (error) {
      if (!isDamage(error) || footer instanceof RecordLookup) throw error;
      const renewed = this.#ofRecords(asked.segment);
      // A record is damaged, and it may be the key's.
      if (renewed === undefined) throw error;
      return search(this.#keep(asked, renewed));
    }
  }

  /**
   * The newest record of each key in a segment. The caller holds the writer lock. Throws `STORAGE_CORRUPT`.
   * O(segment).
   */
  entriesOf(segment: Segment): IndexEntries {
    return entriesOf(segment, this.#ring);
  }

  /** Returns entries for `segments`, with the footers cached so far, and evicts all others. */
  only(segments: readonly Segment[]): readonly AskedSegment[] {
    const known = new Map([...this.#kept].map((asked) => [asked.segment.segmentId, asked]));
    const wanted = segments.map((segment) => known.get(segment.segmentId) ?? { segment, footer: undefined });
    for (const asked of this.#kept) if (!wanted.includes(asked)) this.#forget(asked);
    return wanted;
  }

  #keep<Kept extends Footer>(asked: AskedSegment, footer: Kept): Kept {
    this.#forget(asked);
    asked.footer = footer;
    this.#bytes += footer.bytes;
    this.#kept.add(asked);
    for (const oldest of this.#kept) {
      if (this.#bytes <= this.#bytesMax || oldest === asked) break;
      this.#forget(oldest);
    }
    return footer;
  }

  #forget(asked: AskedSegment): void {
    if (!this.#kept.delete(asked)) return;
    this.#bytes -= asked.footer!.bytes;
    asked.footer = undefined;
  }

  #load(segment: Segment): Footer {
    try {
      const footer = SegmentLookup.open(sourceOf(segment), this.#ring.addresses);
      if (footer !== undefined) return footer;
    } catch (error) {
      if (!isDamage(error)) throw error;
    }
    return (
      this.#ofRecords(segment) ??
      new RecordLookup(this.#ring.addresses, segment.slot, entriesOf(segment, this.#ring))
    );
  }

  /** A lookup built from the records; undefined if one of them is damaged. O(segment), the first time. */
  #ofRecords(segment: Segment): RecordLookup | undefined {
    if (this.#damaged.has(segment.segmentId)) return undefined;
    const entries = finished(collectEntries(segment, this.#ring));
    if (entries === undefined) this.#damaged.add(segment.segmentId);
    return entries === undefined ? undefined : new RecordLookup(this.#ring.addresses, segment.slot, entries);
  }
}

function entriesOf(segment: Segment, ring: PageRing): IndexEntries {
  const entries = finished(collectEntries(segment, ring));
  if (entries !== undefined) return entries;
  throw corrupt(segment.path, 0, 'records that match their checksums', 'other bytes');
}

export function sourceOf(segment: Segment): RangedReads {
  return {
    path: segment.path,
    size: () => segment.file.size(),
    read: (target, offset) => segment.file.read(target, offset),
  };
}

/**
 * Finds keys in a sealed segment whose footer is damaged, by hashes and positions collected from the records.
 */
class RecordLookup {
  readonly #addresses: AddressSpace;
  readonly #slot: number;
  readonly #entries: IndexEntries;

  constructor(addresses: AddressSpace, slot: number, entries: IndexEntries) {
    this.#addresses = addresses;
    this.#slot = slot;
    this.#entries = finished(sortedByHash(entries));
  }

  get bytes(): number {
    return this.#entries.hashes.byteLength + this.#entries.units.byteLength;
  }

  mayHold(keyHash: number): boolean {
    return this.#entries.hashes[this.#firstOf(keyHash >>> 0)] === keyHash >>> 0;
  }

  /**
   * Address of the newest record of a key in the segment, 0 if it has none; `isOf` checks whether a record
   * has the key.
   */
  find(keyHash: number, _key: Uint8Array, isOf: (address: number) => boolean): number {
    let newest = 0;
    for (const address of this.addressesOf(keyHash)) if (address > newest && isOf(address)) newest = address;
    return newest;
  }

  /** Addresses of the segment's records with that hash, among them the newest of each key. */
  addressesOf(keyHash: number): number[] {
    const { hashes, units, count } = this.#entries;
    const hash = keyHash >>> 0;
    const addresses: number[] = [];
    for (let entry = this.#firstOf(hash); entry < count && hashes[entry] === hash; entry += 1) {
      addresses.push(this.#addresses.addressOf(this.#slot, units[entry]! << UNIT_LOG2));
    }
    return addresses;
  }

  /** Visits the offsets of all records in one step. */
  visitOffsets(_first: number, visit: (offset: number) => void): undefined {
    const { units, count } = this.#entries;
    for (let entry = 0; entry < count; entry += 1) visit(units[entry]! << UNIT_LOG2);
  }

  /** The first entry whose hash is at least `hash`. */
  #firstOf(hash: number): number {
    const { hashes, count } = this.#entries;
    let low = 0;
    let high = count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (hashes[middle]! < hash) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
