/** The short history of a store in memory costs a watch that keeps up nothing, and a watch that lags holds little memory. */
import { resultOf } from '@htkv/development/results';
import type { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { heldBytes, MEBIBYTE, opened } from './memory-store.ts';

/** Writes `bursts` times `mebibytes`, each within one turn of the event loop. Returns the number of writes. */
async function write(
  engine: SingleNodeEngine,
  bursts: number,
  mebibytes: number,
  bytes: number,
): Promise<number> {
  const value = new Uint8Array(bytes);
  const length = Math.ceil((mebibytes * MEBIBYTE) / bytes);
  for (let burst = 0; burst < bursts; burst += 1)
    await Promise.all(Array.from({ length }, () => engine.put('key', value)));
  return bursts * length;
}

test.for([
  ['one burst', {}, 1, 24, 100_000],
  ['one burst without history', { historyMs: 0 }, 1, 8, 100_000],
  ['a burst in every turn', { compactionIntervalMs: 0 }, 26, 2, 100_000],
  ['bursts of large values', {}, 26, 3, 500_000],
] as const)('watches miss nothing of %s', async ([, config, bursts, mebibytes, bytes]) => {
  const engine = opened(config);
  const counts = [{}, { prefix: 'key' }, { prefix: 'key of the end' }].map(async (options) => {
    let count = 0;
    for await (const { value } of engine.watch(options) as AsyncIterable<{ value: Uint8Array }>) {
      if (value.length === 0) break;
      count += 1;
    }
    return count;
  });
  const count = await write(engine, bursts, mebibytes, bytes);
  await engine.put('key of the end', '');
  expect(await Promise.all(counts)).toEqual([count, count, 0]);
});

test('a watch that is not read loses its history', async () => {
  const engine = opened();
  const watch = engine.watch();
  await write(engine, 100, 1, 100_000);
  expect(engine.stats().logBytes).toBeLessThan(20 * MEBIBYTE);
  expect(heldBytes(engine)).toBeLessThan(60 * MEBIBYTE);
  expect(await resultOf(watch.next())).toBe('ENGINE_SEQUENCE_COMPACTED');
});

test('a watch that pauses for less than 32 MiB of writes misses nothing', async () => {
  const engine = opened();
  await write(engine, 40, 1, 100_000);
  const watch = engine.watch();
  const count = await write(engine, 28, 1, 100_000);
  for (let seen = 0; seen < count; seen += 1) expect((await watch.next()).done).toBe(false);
  await watch.return?.();
});
