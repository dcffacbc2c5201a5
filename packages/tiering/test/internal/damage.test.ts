/** Proves which errors an export takes for a lost value. */
import { isLostValue } from '@htkv/tiering/internal';
import { expect, test } from 'vitest';

test('a missing object is a loss, and a bucket that does not respond is none', () => {
  const failures = ['TIERING_OBJECT_MISSING', 'TIERING_UNAVAILABLE'].map((code) =>
    Object.assign(new Error(code), { code }),
  );
  expect(failures.map(isLostValue)).toEqual([true, false]);
});
