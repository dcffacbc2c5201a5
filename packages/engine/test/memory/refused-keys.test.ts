/** Proves that a store refuses new keys before their indexes exceed the memory limit, and that everything else goes on. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { resultOfSync } from '@htkv/development/results';
import type { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { Container, MEBIBYTE } from './container.ts';

const LIMIT = 256 * MEBIBYTE;
/** A table of 2^20 cells takes 8 MiB, and holds 104,857 keys. */
const CONFIG = { indexLoadFactor: 0.1 };
const KEYS_MAX = 104_857;
const RESERVE = 24_576;

/** Adds keys until one is refused. */
function fill(engine: SingleNodeEngine, from = 0): { count: number; error: unknown } {
  for (let count = from; count < 2 * KEYS_MAX; count += 1) {
    try {
      engine.putSync(`${count}`, 'a');
    } catch (error) {
      return { count, error };
    }
  }
  return { count: Infinity, error: undefined };
}

test('new keys are refused shortly before a table that does not fit, and accepted again with room', async () => {
  const container = new Container(LIMIT);
  const dataDir = freshDirectory();
  // Enough for a table of 8 MiB, beside the 16 that are spared and what deleting takes.
  container.roomBytes = 36 * MEBIBYTE;
  let engine = container.open({ ...CONFIG, dataDir });
  const { count, error } = fill(engine);
  expect(error).toMatchObject({ code: 'STORAGE_FULL', details: { limit: LIMIT } });
  expect(String(error)).toContain("need another 17 MiB, too much for the process's memory limit of 256 MiB");
  expect(container.warnings).toEqual(['HTKV_LOW_MEMORY']);
  expect(count).toBeGreaterThanOrEqual(KEYS_MAX - RESERVE);
  expect(count).toBeLessThanOrEqual(KEYS_MAX - RESERVE + 4096);

  for (const isReopened of [false, true]) {
    if (isReopened) {
      await engine.close();
      engine = container.open({ ...CONFIG, dataDir });
    }
    expect([engine.stats().readOnlyReason, engine.parts.store.isMemoryShort]).toEqual(['noSpace', true]);
    engine.putSync('1', 'b');
    engine.deleteSync(isReopened ? '2' : '3');
    expect([resultOfSync(() => engine.putSync('new', 'a')), engine.getString('1')]).toEqual([
      'STORAGE_FULL',
      'b',
    ]);
  }

  // Writes that also change a key get half of the reserve, and no more.
  const change = (index: number): unknown =>
    resultOfSync(() =>
      engine.putManySync([
        ['1', 'c'],
        [`moved ${index}`, 'c'],
      ]),
    );
  let changes = 0;
  while (changes < KEYS_MAX && change(changes) !== 'STORAGE_FULL') changes += 1;
  expect([count + changes, engine.stats().indexBytes < 13 * MEBIBYTE]).toEqual([
    KEYS_MAX - RESERVE / 2,
    true,
  ]);

  container.roomBytes = LIMIT;
  expect([engine.stats().readOnlyReason, engine.parts.store.isMemoryShort]).toEqual([undefined, false]);
  for (let index = 0; index < 1000; index += 1) engine.putSync(`later ${index}`, 'a');
});

test('between two tables, keys are refused only when the process has no room at all, and builds pause before', () => {
  const container = new Container(LIMIT);
  const engine = container.open(CONFIG);
  for (let index = 0; index < KEYS_MAX + 100; index += 1) engine.putSync(`first ${index}`, 'a');
  const states = [42, 32].map((room) => {
    container.roomBytes = room * MEBIBYTE;
    return [engine.parts.store.isMemoryShort, engine.stats().readOnlyReason];
  });
  expect(states).toEqual([
    [false, undefined],
    [true, undefined],
  ]);
  container.roomBytes = 10 * MEBIBYTE;
  const { count, error } = fill(engine);
  expect([count <= MEBIBYTE / 16 + 8192, error]).toMatchObject([true, { code: 'STORAGE_FULL' }]);
});

test('if the program has taken the memory, a small store is refused only just before the limit', () => {
  const container = new Container(LIMIT);
  container.roomBytes = 12 * MEBIBYTE;
  const engine = container.open();
  const write = (prefix: string): void => {
    for (let index = 0; index < 50_000; index += 1) engine.putSync(`${prefix}${index}`, 'a');
  };
  write('a');
  expect(engine.stats().readOnlyReason).toBeUndefined();
  container.roomBytes = 4 * MEBIBYTE;
  expect(() => write('b')).toThrow(expect.objectContaining({ code: 'STORAGE_FULL' }));
});

test('a store whose index does not fit says so at opening, and is unchanged', async () => {
  const container = new Container(LIMIT);
  const config = { ...CONFIG, dataDir: freshDirectory() };
  const engine = container.open(config);
  for (let index = 0; index < 60_000; index += 1) engine.putSync(`${index}`, 'a');
  await engine.close();
  // Enough for the table, but not for the rest of opening.
  container.roomBytes = 12 * MEBIBYTE;
  expect(() => container.open(config)).toThrow(
    expect.objectContaining({ code: 'STORAGE_NO_MEMORY', message: expect.stringContaining('too large for') }),
  );
  container.roomBytes = 20 * MEBIBYTE;
  expect(container.open(config).stats().size).toBe(60_000);
});

test('recovery needs no larger table for overwrites, and segments are short enough for it', () => {
  const container = new Container(64 * MEBIBYTE);
  const dataDir = freshDirectory();
  const engine = container.open({ ...CONFIG, dataDir });
  for (let index = 0; index < 2 * 50_000; index += 1) engine.putSync(`${index % 50_000}`, 'a'.repeat(400));
  engine.commitSync([], { durability: 'os' });
  expect(Math.max(...engine.stats().segments.map(({ bytes }) => bytes))).toBeLessThanOrEqual(4 * MEBIBYTE);
  const unclosed = container.open({ ...CONFIG, dataDir, readOnly: true });
  expect([unclosed.stats().size, unclosed.stats().indexBytes < 5 * MEBIBYTE]).toEqual([50_000, true]);
});

test('near the limit, the ordered index stops growing and goes on from a file', () => {
  const container = new Container(LIMIT);
  const engine = container.open();
  container.roomBytes = 30 * MEBIBYTE;
  for (let index = 0; index < 30_000; index += 1) engine.putSync(`${index} `.padEnd(500, `${index}`), 'a');
  expect(engine.count({ lt: '2' })).toBe(11_112);
  expect(engine.stats().orderedBytes).toBeLessThanOrEqual(9 * MEBIBYTE);
});

test('many stores are refused before their first pages together exceed the limit, and deletes go on', () => {
  const container = new Container(LIMIT);
  const engines = Array.from({ length: 32 }, () => container.open({ workerThreads: 0 }));
  const value = new Uint8Array(2000);
  const writtenUntilRefusal = (keyOf: (count: number) => string): number => {
    let count = 0;
    for (const engine of engines)
      for (
        let own = 0;
        own < 300 && resultOfSync(() => void engine.putSync(keyOf(own), value)) === undefined;
        own += 1
      )
        count += 1;
    return count * value.length;
  };
  for (const engine of engines) engine.putSync('first', value);
  container.roomBytes = 20 * MEBIBYTE;
  expect(writtenUntilRefusal(String)).toBeLessThan(4.5 * MEBIBYTE);
  expect(writtenUntilRefusal(() => 'first')).toBe(32 * 300 * value.length);
  container.roomBytes = 12 * MEBIBYTE;
  expect(writtenUntilRefusal(() => 'first')).toBe(0);
  expect(() => engines[0]!.putSync('first', '')).toThrow('has used up its memory limit of 256 MiB');
  for (const engine of engines) engine.deleteSync('first');
  expect(engines.some((engine) => engine.has('first'))).toBe(false);
});

test('keys leave room for an ordered index that has not followed them yet', () => {
  const container = new Container(LIMIT);
  const engine = container.open(CONFIG);
  for (let index = 0; index < KEYS_MAX + 100; index += 1) engine.putSync(`${index}`, 'a');
  container.roomBytes = 37 * MEBIBYTE;
  expect(engine.parts.store.isMemoryShort).toBe(true);
  expect(engine.count({ gt: '' })).toBe(KEYS_MAX + 100);
  container.roomBytes = 39 * MEBIBYTE;
  expect(engine.parts.store.isMemoryShort).toBe(false);
});

test('a few stores open with little room, and further ones only with more', () => {
  const container = new Container(LIMIT);
  container.roomBytes = 12 * MEBIBYTE;
  const results = Array.from({ length: 9 }, () => resultOfSync(() => void container.open()));
  expect(results.indexOf('STORAGE_NO_MEMORY')).toBe(8);
  container.roomBytes = 22 * MEBIBYTE;
  expect(container.open().size).toBe(0);
});
