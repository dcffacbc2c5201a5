/** Proves that the pages of a store take memory for the work that it does, and that stores share one allowance. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import type { SingleNodeEngine } from '@htkv/engine';
import { afterEach, expect, test, vi } from 'vitest';

import { Container, MEBIBYTE } from './container.ts';

const VALUE_BYTES = 2000;
const KEYS_PER_MEBIBYTE = 500;
/** Reads then load their pages themselves, so that sizes do not depend on timing. */
const WITHOUT_THREAD = { workerThreads: 0 };

afterEach(() => void vi.restoreAllMocks());

/** The default budget is 16 MiB, and one store's pages can grow to an eighth of `mebibytes`. */
function containerOf(mebibytes: number): Container {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(64 * MEBIBYTE);
  return new Container(mebibytes * MEBIBYTE);
}

function mebibytesOf(engine: SingleNodeEngine): number {
  return engine.parts.store.context.ring.bytes.length / MEBIBYTE;
}

async function write(engine: SingleNodeEngine, mebibytes: number, fill = 'a'): Promise<void> {
  for (let first = 0; first < mebibytes * KEYS_PER_MEBIBYTE; first += 100) {
    const keys = Array.from({ length: 100 }, (_, index) => `${first + index}`);
    await engine.putMany(keys.map((key) => [key, key.padEnd(VALUE_BYTES, fill)]));
  }
}

/** Reads and checks the keys of some mebibytes, in scattered order. Returns the reads of files in the last of three passes. */
function read(engine: SingleNodeEngine, from: number, to: number, fill = 'a'): number {
  const count = (to - from) * KEYS_PER_MEBIBYTE;
  const keys = Array.from(
    { length: count },
    (_, index) => `${from * KEYS_PER_MEBIBYTE + ((index * 7919) % count)}`,
  );
  let before = 0;
  for (let pass = 0; pass < 3; pass += 1) {
    before = engine.coldReads;
    expect(keys.filter((key) => engine.getString(key) !== key.padEnd(VALUE_BYTES, fill))).toEqual([]);
  }
  return engine.coldReads - before;
}

test('writes take a quarter of the default budget, reads what they need, and the commit thread follows', async () => {
  const container = containerOf(512);
  const dataDir = freshDirectory();
  const engine = container.open({ dataDir, inlineSync: false });
  expect(mebibytesOf(engine)).toBe(2);
  await write(engine, 20);
  expect(mebibytesOf(engine)).toBe(4);
  await until(() => read(engine, 0, 20) === 0);
  expect(mebibytesOf(engine)).toBeGreaterThan(20);
  expect(mebibytesOf(engine)).toBeLessThanOrEqual(32);
  await write(engine, 40, 'b');
  await engine.close();
  const reopened = container.open({ dataDir });
  expect(mebibytesOf(reopened)).toBe(4);
  read(reopened, 0, 40, 'b');
});

test('overwrites grow the pages by their garbage, within the default budget', async () => {
  const engine = containerOf(1024).open();
  await write(engine, 8);
  const loaded = mebibytesOf(engine);
  // Single frames could not be touched ahead of the writer.
  await write(engine, 4, 'e');
  expect(mebibytesOf(engine)).toBe(loaded);
  for (const fill of ['b', 'c', 'd']) await write(engine, 8, fill);
  expect(mebibytesOf(engine)).toBeGreaterThan(2 * loaded);
  expect(mebibytesOf(engine)).toBeLessThanOrEqual(16);
});

test('new keys do not evict the pages of a store that is also read', async () => {
  const engine = containerOf(1024).open(WITHOUT_THREAD);
  await write(engine, 7);
  read(engine, 0, 7);
  for (let key = 0; key < 60; key += 1) await engine.put(`new ${key}`, new Uint8Array(100_000));
  const before = engine.coldReads;
  read(engine, 0, 7);
  expect(engine.coldReads).toBe(before);
});

test('a budget that is set is used by writes, and not exceeded by reads', async () => {
  const engine = containerOf(512).open({ memoryBudget: 16 * MEBIBYTE });
  expect([mebibytesOf(engine), engine.stats().readCache.budget]).toEqual([2, 15 * MEBIBYTE]);
  await write(engine, 20);
  expect(mebibytesOf(engine)).toBe(15);
  read(engine, 0, 20);
  expect(mebibytesOf(engine)).toBe(15);
});

test('a small store stays small however often it is overwritten', async () => {
  const engine = new Container(8192 * MEBIBYTE).open();
  for (let round = 0; round < 30; round += 1) await write(engine, 1);
  expect(mebibytesOf(engine)).toBeLessThanOrEqual(12);
});

test('a few old records that a load keeps reading add no pages', async () => {
  const engine = containerOf(512).open(WITHOUT_THREAD);
  await write(engine, 1);
  for (let round = 0; round < 6; round += 1) {
    await engine.putMany(
      Array.from({ length: 12 }, (_, index) => [`${round} ${index}`, new Uint8Array(200_000)]),
    );
    await engine.putMany(
      Array.from({ length: 12 }, (_, index) => [`${index}-${round}`, new Uint8Array(200_000)]),
    );
    for (let read = 0; read < 12; read += 1) engine.get(`${round + 100 * (read % 3)}`);
  }
  expect(mebibytesOf(engine)).toBe(4);
});

test('pages that are no longer read make room for others', async () => {
  const container = containerOf(512);
  const engine = container.open(WITHOUT_THREAD);
  await write(engine, 24);
  const sizes = [0, 4, 8, 12, 16].map((from) => {
    container.laterMs += 61_000;
    expect(read(engine, from, from + 4)).toBe(0);
    return mebibytesOf(engine);
  });
  expect(sizes.at(-1)).toBe(sizes[2]);
});

test('stores share the allowance, a later one still finds some, and closing returns it', async () => {
  const container = containerOf(160);
  const engines = Array.from({ length: 3 }, () => container.open(WITHOUT_THREAD));
  for (const engine of engines) await write(engine, 22);
  const readAll = (engine: SingleNodeEngine): number => {
    read(engine, 0, 22);
    return mebibytesOf(engine);
  };
  expect(engines.map(readAll)).toEqual([16, 10, 7]);
  await engines[0]!.close();
  expect(readAll(engines[2]!)).toBe(15);
});

test('without room the pages stop growing with one warning, and the largest batch still fits', async () => {
  const container = containerOf(512);
  const engine = container.open();
  container.roomBytes = 10 * MEBIBYTE;
  await write(engine, 8);
  read(engine, 0, 8);
  expect([mebibytesOf(engine), container.warnings]).toEqual([2, ['HTKV_LOW_MEMORY']]);
  await engine.putMany(
    Array.from({ length: 100 }, (_, index) => [`large ${index}`, new Uint8Array(100_000)]),
  );
  expect(engine.get('large 99')).toHaveLength(100_000);
});

test.for([{}, { memoryBudget: 16 * MEBIBYTE }])(
  'on a machine without a limit that runs out of memory, pages stop growing with one warning, and no key is refused: %o',
  async (config) => {
    const machine = new Container(512 * MEBIBYTE, false);
    machine.availableBytes = 10 * MEBIBYTE;
    const engine = machine.open({ ...WITHOUT_THREAD, ...config });
    await write(engine, 8);
    read(engine, 0, 8);
    expect([mebibytesOf(engine) <= 3, machine.warnings]).toEqual([true, ['HTKV_LOW_MEMORY']]);
    machine.availableBytes = 400 * MEBIBYTE;
    await write(engine, 8);
    expect(mebibytesOf(engine)).toBeGreaterThan(8);
  },
);

test('a shared engine has its whole budget, and no more', async () => {
  const engine = containerOf(512).open();
  await write(engine, 1);
  engine.share();
  expect(mebibytesOf(engine)).toBe(16);
  await write(engine, 20);
  read(engine, 0, 20);
  expect([mebibytesOf(engine), engine.stats().readCache.budget]).toEqual([16, 15 * MEBIBYTE]);
});
