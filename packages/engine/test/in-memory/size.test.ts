/** A store in memory kept a gibibyte of history, and a second copy of it in its pages, however little data it had. */
import { until } from '@htkv/development/real-time';
import type { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { heldBytes, MEBIBYTE, opened, valueOf, wrongValues } from './memory-store.ts';

const SMALL = new Uint8Array(50_000);
const LARGE = new Uint8Array(500_000);
const LONG = 'k'.repeat(30_000);
const HELD_BYTES_MAX = 40 * MEBIBYTE;

const WRITES: Record<string, readonly [bytes: number, (engine: SingleNodeEngine, index: number) => unknown]> =
  {
    overwrites: [SMALL.length, (engine, index) => engine.putSync(`${index % 20}`, SMALL)],
    'overwrites of large values': [LARGE.length, (engine, index) => engine.putSync(`${index % 2}`, LARGE)],
    'deletes of ever new keys': [
      2 * LONG.length,
      (engine, index) => [engine.putSync(LONG + index, ''), engine.deleteSync(LONG + index)],
    ],
    'expiring keys': [SMALL.length, (engine, index) => engine.putSync(`${index}`, SMALL, { ttl: 5 })],
    'expiring large values': [LARGE.length, (engine, index) => engine.putSync(`${index}`, LARGE, { ttl: 2 })],
  };

test.for(Object.keys(WRITES))('%s stay within a bound, although no timer runs', (name) => {
  const [bytes, write] = WRITES[name]!;
  let index = 0;
  const engine = opened({ clock: () => 1 + index });
  for (; index * bytes < 45 * MEBIBYTE; index += 1) write(engine, index);
  expect(heldBytes(engine)).toBeLessThan(HELD_BYTES_MAX);
});

test('deleted data returns its memory, and the rest stays readable', async () => {
  const engine = opened();
  for (let index = 0; index < 500; index += 1) engine.putSync(`key ${index}`, valueOf(index, 150_000));
  // Segments grow with the data, or their number would limit it.
  expect(Math.max(...engine.stats().segments.map(({ bytes }) => bytes))).toBeGreaterThan(MEBIBYTE);
  engine.submitBatchSync(
    Array.from({ length: 490 }, (_, index) => ({ type: 'delete' as const, key: `key ${10 + index}` })),
  );
  await until(() => heldBytes(engine) < HELD_BYTES_MAX);
  engine.putSync('key 10', valueOf(10, 150_000));
  expect(wrongValues(engine, 11)).toEqual([]);
});

test('a batch may be far larger than a segment', () => {
  const engine = opened();
  engine.putManySync(Array.from({ length: 240 }, (_, index) => [`key ${index}`, valueOf(index, 250_000)]));
  expect(wrongValues(engine, 240)).toEqual([]);
});

test.for([{ historyBytes: 30 * MEBIBYTE }, { historyMs: 600_000 }, { maxSegmentSize: 2 * MEBIBYTE }])(
  '%o keeps the history that it keeps in a directory',
  (config) => {
    const engine = opened(config);
    const first = engine.latestSequence() + 1;
    for (let index = 0; index < 400; index += 1) engine.putSync('key', SMALL);
    expect(engine.commitLog.oldestSequence).toBe(first);
  },
);

test.for([
  [{}, 1, 'ignoredStale'],
  [{}, 400, 'applied'],
  [{ tombstoneGraceMs: 300_000 }, 400, 'ignoredStale'],
] as const)(
  'with %o and %i writes after a delete, an older version is %s',
  async ([config, count, outcome]) => {
    const engine = opened(config);
    engine.submitSync({ type: 'delete', key: 'deleted', version: 5 });
    for (let index = 0; index < count; index += 1) engine.putSync('key', SMALL);
    await engine.runCompactionNow();
    expect(engine.submitSync({ type: 'set', key: 'deleted', value: '', version: 4 })).toBe(outcome);
  },
);
