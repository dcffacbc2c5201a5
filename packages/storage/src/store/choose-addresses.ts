/** Chooses the address space of a store: its own, or for a new store the smallest that holds `maxLogSize`. */
import { assert, CodedError } from '@htkv/base';

import { AddressSpace } from '../format/address.ts';
import type { Manifest } from '../format/manifest.ts';
import { HOW_TO_ENLARGE } from '../segment/segment-table.ts';
import type { StoreOptions } from './store-options.ts';

/** Throws `STORAGE_TOO_SMALL` if an existing store cannot hold `maxLogSize`. */
export function chooseAddresses(
  { directory, maxLogSize = 1, maxSegmentSize }: StoreOptions,
  manifest: Manifest | undefined,
): AddressSpace {
  const needed = AddressSpace.withSlots(Math.ceil(maxLogSize / maxSegmentSize));
  assert(needed !== undefined, 'maxLogSize was checked');
  if (manifest === undefined) return needed;
  const own = new AddressSpace(manifest.alignmentLog2);
  if (own.slotCount >= needed.slotCount) return own;
  const limit = own.slotCount * maxSegmentSize;
  throw new CodedError(
    'STORAGE_TOO_SMALL',
    `the store in ${directory} was made for a log of ${limit} bytes with segments of ${maxSegmentSize}, and maxLogSize is ${maxLogSize}; ${HOW_TO_ENLARGE}`,
    { details: { path: directory, limit } },
  );
}
