/**
 * Proves that threads find all that a store can ever take reserved, and on small machines a part that leaves
 * space for others.
 */
import { expect, test } from 'vitest';

import { furtherIndexBytes, sharedReserve } from '../../src/store/store-sharing.ts';

const GIBIBYTE = 2 ** 30;
const most = { indexBytesMax: GIBIBYTE, orderedBytesMax: GIBIBYTE / 2 };

test('a large machine lends everything, a small one a quarter and an eighth of what it has', () => {
  expect(sharedReserve(most, 24 * GIBIBYTE)).toEqual({ indexBytes: GIBIBYTE, orderedBytes: GIBIBYTE / 2 });
  expect(sharedReserve(most, GIBIBYTE)).toEqual({ indexBytes: GIBIBYTE / 4, orderedBytes: GIBIBYTE / 8 });
});

test('a store without an ordered index reserves nothing for it', () => {
  expect(sharedReserve({ ...most, orderedBytesMax: 0 }, GIBIBYTE).orderedBytes).toBe(0);
});

test('beside another shared store, an index gets a gibibyte, or eight times what it uses', () => {
  const reserves = [1000, GIBIBYTE / 2, 2 * GIBIBYTE].map(
    (used) => furtherIndexBytes(8 * GIBIBYTE, used) / GIBIBYTE,
  );
  expect(reserves).toEqual([1, 4, 8]);
});
