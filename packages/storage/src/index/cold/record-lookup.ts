/**
 * Finds keys in a sealed segment whose footer is damaged, by hashes and positions collected from the records.
 */
import { UNIT_LOG2 } from '../../format/geometry.ts';
import type { AddressSpace } from '../../format/address.ts';
import type { IndexEntries } from '../../format/sparse-index.ts';
import { sortedByHash } from './sort-entries.ts';
import { finished } from '../../base/steps.ts';

export class RecordLookup {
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

  /** As `SegmentLookup.find`; `isOf` tells whether a record has the key. */
  find(keyHash: number, _key: Uint8Array, isOf: (address: number) => boolean): number {
    let newest = 0;
    for (const address of this.addressesOf(keyHash)) if (address > newest && isOf(address)) newest = address;
    return newest;
  }

  /** As `SegmentLookup.addressesOf`. */
  addressesOf(keyHash: number): number[] {
    const { hashes, units, count } = this.#entries;
    const hash = keyHash >>> 0;
    const addresses: number[] = [];
    for (let entry = this.#firstOf(hash); entry < count && hashes[entry] === hash; entry += 1) {
      addresses.push(this.#addresses.addressOf(this.#slot, units[entry]! << UNIT_LOG2));
    }
    return addresses;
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
