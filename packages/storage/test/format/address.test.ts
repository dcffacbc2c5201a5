/**
 * Proves, for each alignment, that every record of every slot has an address of its own that leads back to it, and that 0
 * is none.
 */
import { expect, test } from 'vitest';

import { AddressSpace } from '../../src/format/address.ts';
import { SLOT_BYTES } from '../../src/format/geometry.ts';

test.for([
  [16, 1024],
  [32, 2048],
  [64, 4096],
  [128, 8192],
  [256, 16_384],
] as const)(
  'with an alignment of %i bytes, an address leads back to its record in one of %i slots',
  ([bytes, slots]) => {
    const addresses = new AddressSpace(Math.log2(bytes));
    expect(addresses.slotCount).toBe(slots);
    expect([0, 16, bytes, bytes + 16].map((each) => addresses.aligned(each))).toEqual([
      0,
      bytes,
      bytes,
      2 * bytes,
    ]);
    for (const slot of [0, 1, slots / 2 - 1, slots / 2, slots - 1]) {
      for (const offset of [bytes, 2 ** 20, 2 ** 25 + bytes, SLOT_BYTES - bytes]) {
        const address = addresses.addressOf(slot, offset);
        expect([addresses.slotOf(address), addresses.offsetOf(address)]).toEqual([slot, offset]);
        expect(address).toBeGreaterThan(0);
        expect(address).toBeLessThan(2 ** 32);
      }
    }
    for (const offset of [0, SLOT_BYTES, bytes + bytes / 2]) {
      expect(() => addresses.addressOf(0, offset)).toThrow('aligned in its slot');
    }
  },
);

test('the smallest address space with enough slots is chosen', () => {
  const chosen = [1, 1024, 1025, 8192, 16_384, 16_385].map(
    (slots) => AddressSpace.withSlots(slots)?.slotCount,
  );
  expect(chosen).toEqual([1024, 1024, 2048, 8192, 16_384, undefined]);
});
