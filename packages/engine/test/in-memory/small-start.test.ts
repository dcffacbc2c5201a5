/** A store in memory starts with little memory, and loses nothing when it takes the rest. */
import { expect, test } from 'vitest';

import { MEBIBYTE, opened, valueOf, wrongValues } from './memory-store.ts';

test.for([1, 7, 600])('it grows during batches of %i values', (batch) => {
  const engine = opened();
  const { memory } = engine.parts.store.context;
  engine.putSync('key 0', valueOf(0, 10));
  const snapshot = engine.snapshot();
  expect(memory.ring.byteLength + memory.cacheCells.byteLength).toBeLessThan(2 * MEBIBYTE);

  for (let first = 1; first < 600; first += batch)
    engine.putManySync(
      Array.from({ length: batch }, (_, at) => [`key ${first + at}`, valueOf(first + at, 5_000)]),
    );
  expect(memory.ring.byteLength).toBeGreaterThan(16 * MEBIBYTE);
  expect(wrongValues(engine, 600)).toEqual([]);
  expect([snapshot.count(), snapshot.get('key 0'), engine.coldReads]).toEqual([1, valueOf(0, 10), 0]);
  snapshot[Symbol.dispose]();
});
