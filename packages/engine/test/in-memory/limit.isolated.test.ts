/** A store in memory refuses writes before its process exceeds the limit of its container, and can then be emptied. */
import { until } from '@htkv/development/real-time';
import { resultOfSync } from '@htkv/development/results';
import type { SingleNodeEngine } from '@htkv/engine';
import { processMemory } from '@htkv/storage/internal';
import { afterEach, expect, test, vi } from 'vitest';

import { heldBytes, MEBIBYTE, opened, valueOf, wrongValues } from './memory-store.ts';

const LIMIT = 256 * MEBIBYTE;

afterEach(() => void vi.restoreAllMocks());

/** The process consists of the store and of `program.bytes`. */
function inContainer(program: { bytes: number }): SingleNodeEngine {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(LIMIT);
  const roomBytes = (): number => LIMIT - process.memoryUsage.rss();
  vi.spyOn(processMemory.meter, 'fatalLimit').mockReturnValue({ bytes: LIMIT, roomBytes });
  const engine = opened();
  vi.spyOn(process.memoryUsage, 'rss').mockImplementation(() => program.bytes + heldBytes(engine));
  return engine;
}

test.for([100_000, 500_000])('values of %i bytes fill the memory, and deletes free it', async (bytes) => {
  const program = { bytes: LIMIT - 90 * MEBIBYTE };
  const engine = inContainer(program);
  const put = (index: number): unknown =>
    resultOfSync(() => engine.putSync(`key ${index}`, valueOf(index, bytes)));
  let count = 0;
  while (count * bytes < LIMIT && put(count) === 'applied') count += 1;
  expect([put(count), engine.stats().readOnlyReason]).toEqual(['STORAGE_NO_SPACE', 'noSpace']);
  // More than fits beside a second copy.
  expect(count * bytes).toBeGreaterThan(55 * MEBIBYTE);
  expect(program.bytes + heldBytes(engine)).toBeLessThan(LIMIT);
  await engine.flush();
  expect(wrongValues(engine, count)).toEqual([]);

  expect(await engine.clear({ gte: 'key 2' })).toBeGreaterThan(0);
  expect(engine.stats().readOnlyReason).toBeUndefined();
  for (let index = 0; index < 50; index += 1) expect(put(index)).toBe('applied');
  program.bytes = 0;
  await until(() => engine.stats().readCache.budget === 60 * MEBIBYTE);
  expect(wrongValues(engine, 50)).toEqual([]);
});

test('a store is writable again when the program frees memory, and after a write that could never fit', () => {
  const program = { bytes: LIMIT - 70 * MEBIBYTE };
  const engine = inContainer(program);
  const put = (key: number, bytes: number): unknown[] => [
    resultOfSync(() => engine.putSync(`key ${key}`, new Uint8Array(bytes))),
    engine.stats().readOnlyReason,
  ];
  for (let key = 0; key < 10; key += 1) put(key, MEBIBYTE);
  expect(put(10, 60 * MEBIBYTE)).toEqual(['STORAGE_NO_SPACE', undefined]);
  program.bytes = LIMIT;
  expect(put(10, 5 * MEBIBYTE)).toEqual(['STORAGE_NO_SPACE', 'noSpace']);
  program.bytes = 0;
  expect(engine.stats().readOnlyReason).toBeUndefined();
});

test('a store keeps its size if the program takes the rest of the memory', () => {
  const program = { bytes: 0 };
  const engine = inContainer(program);
  const putAll = (): void => {
    for (let index = 0; index < 100; index += 1) engine.putSync(`key ${index}`, valueOf(index, 100_000));
  };
  putAll();
  putAll();
  program.bytes = LIMIT;
  for (let round = 0; round < 2; round += 1) putAll();
  expect(wrongValues(engine, 100)).toEqual([]);
});
