/** Proves that a read in slices returns what the synchronous call would have, whatever happens between its slices. */
import { AT_MEMORY } from '@htkv/development/durability';
import { resultOfSync } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import { SingleNodeEngine, type RangeOptions, type StoreConfig } from '@htkv/engine';
import { LogStore } from '@htkv/storage/internal';
import { SeededRandom } from '@htkv/storage/testing';
import { collectInSlices, skipInSlices } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const KEYS = 3000;
const keyOf = (number: number): string => `key/${100_000 + number}`;
const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

/** Every step takes longer than a slice. */
function openSlow(machine: SimulatedMachine, config: StoreConfig = {}): SingleNodeEngine {
  let time = 0;
  const environment = { ...machine.environment, monotonicTime: () => (time += 100) };
  return SingleNodeEngine.openSync({ dataDir: DIRECTORY, memoryBudget: 2 ** 24, ...config }, environment);
}

function fill(engine: SingleNodeEngine): void {
  engine.putManySync(
    Array.from({ length: KEYS }, (_, number) => [keyOf(number), 'first']),
    AT_MEMORY,
  );
}

test('arrays, counts and offsets show the state of their call', async () => {
  await forSeeds('long reads', 60, async (seed) => {
    const random = new SeededRandom(seed);
    const below = (end: number): number => (random.word() >>> 0) % end;
    const machine = new SimulatedMachine();
    await using engine = openSlow(machine);
    const model = new Map<string, { value: string; expiresAt?: number | undefined }>();
    const write = (): void => {
      const key = keyOf(below(KEYS));
      const entry = {
        value: String(below(100)),
        expiresAt: random.chance(0.2) ? machine.now + below(20) : undefined,
      };
      if (random.chance(0.3) && model.delete(key)) return void engine.deleteSync(key, AT_MEMORY);
      engine.putSync(key, entry.value, { ...AT_MEMORY, expiresAt: entry.expiresAt });
      model.set(key, entry);
    };
    for (let round = 0; round < 3; round += 1) {
      // The ordered index is several steps behind, so that a count begins after other writes.
      for (let count = round === 1 ? 10 : KEYS; count > 0; count -= 1) write();
      machine.now += below(20);
      const [gt, lte, reverse] = [keyOf(below(KEYS / 3)), keyOf(KEYS - below(KEYS / 3)), random.chance(0.5)];
      const range: RangeOptions = { gt, lte, reverse };
      const expected = [...model]
        .filter(([key, { expiresAt = Infinity }]) => key > gt && key <= lte && expiresAt > machine.now)
        .map(([key, { value }]) => [key, value] as const)
        .toSorted(([one], [other]) => (one < other === reverse ? 1 : -1));
      const limit = 1 + below(expected.length);
      const reads = Promise.all([
        skipInSlices(engine, range)!,
        skipInSlices(engine, { ...range, limit })!,
        collectInSlices(engine.entries(range)),
      ]);
      while (engine.stats().openSnapshots > 0) {
        for (let count = below(40); count > 0; count -= 1) write();
        machine.now += below(3);
        await new Promise(setImmediate);
      }
      const [all, part, entries] = await reads;
      expect(entries.map((entry) => entry.map(text))).toEqual(expected);
      expect([all, part.count]).toEqual([{ count: expected.length, last: undefined }, limit]);
      const last = text(part.last!);
      expect(expected.filter(([key]) => (reverse ? key >= last : key <= last))).toHaveLength(limit);
    }
  });
});

test('a count reads no records for keys that have not expired, also after later writes', async () => {
  const machine = new SimulatedMachine();
  await using engine = openSlow(machine, { memoryBudget: 2 ** 22 });
  for (let number = 0; number < KEYS; number += 1)
    engine.putSync(keyOf(number), new Uint8Array(4000), AT_MEMORY);
  engine.putSync('key/expired', '', { ...AT_MEMORY, ttl: 1 });
  engine.putSync('session', '', { ...AT_MEMORY, ttl: 1000 });
  machine.now += 1;
  await engine.flush();
  const counting = skipInSlices(engine, { prefix: 'key/' });
  expect(counting).toBeInstanceOf(Promise);
  engine.putSync('key/later', '', AT_MEMORY);
  await engine.keys({ limit: 1 })[Symbol.asyncIterator]().next();
  const { coldReads } = engine;
  expect([(await counting)!.count, engine.count({ prefix: 'key/' })]).toEqual([KEYS, KEYS + 1]);
  expect(engine.coldReads).toBe(coldReads);
});

/** More expired keys than one step reads, half of them in the range. */
function fillWithExpired(engine: SingleNodeEngine, machine: SimulatedMachine): void {
  const entries = (prefix: string, count: number): [string, string][] =>
    Array.from({ length: count }, (_, number) => [`${prefix}/${number}`, '']);
  engine.putManySync([...entries('key/expired', KEYS), ...entries('other', KEYS)], { ...AT_MEMORY, ttl: 1 });
  engine.putManySync(entries('key/live', 2 * KEYS), AT_MEMORY);
  machine.now += 1;
  engine.count({ limit: 1, reverse: true });
}

test('a count takes steps for many expired keys, and lists no others', async () => {
  const machine = new SimulatedMachine();
  await using engine = openSlow(machine);
  fillWithExpired(engine, machine);
  const collect = vi.spyOn(LogStore.prototype, 'collectEntries');
  onTestFinished(() => collect.mockRestore());
  const counting = skipInSlices(engine, { prefix: 'key/' });
  expect(counting).toBeInstanceOf(Promise);
  for (let number = 0; number < KEYS; number += 2) engine.putSync(`key/expired/${number}`, '', AT_MEMORY);
  expect([(await counting)!.count, engine.count({ prefix: 'key/' })]).toEqual([2 * KEYS, 2.5 * KEYS]);
  expect(collect).not.toHaveBeenCalled();
});

test('a short count lists its keys only once many others have expired', async () => {
  const machine = new SimulatedMachine();
  await using engine = openSlow(machine);
  engine.putManySync([['key', '']], AT_MEMORY);
  engine.putManySync(
    Array.from({ length: KEYS }, (_, number) => [`session/${number}`, '']),
    { ...AT_MEMORY, ttl: 10 },
  );
  engine.count({ limit: 1, reverse: true });
  const collect = vi.spyOn(LogStore.prototype, 'collectEntries');
  onTestFinished(() => collect.mockRestore());
  expect([engine.count({ prefix: 'key' }), collect.mock.calls.length]).toEqual([1, 0]);
  machine.now += 10;
  expect([engine.count({ prefix: 'key' }), collect.mock.calls.length]).toEqual([1, 1]);
});

test('a count stays right if compaction removes the expired records that it has yet to read', async () => {
  const machine = new SimulatedMachine();
  await using engine = openSlow(machine, { maxSegmentSize: 2 ** 16, tombstoneGraceMs: 0 });
  fillWithExpired(engine, machine);
  await engine.flush();
  const skip = vi.spyOn(LogStore.prototype, 'skipKeys');
  const compaction = { isDone: false };
  let result: unknown = 'none';
  skip.mockImplementationOnce(function* (this: LogStore, ...all) {
    skip.mockRestore();
    const steps = this.skipKeys(...all);
    steps.next();
    while (!compaction.isDone) yield;
    return (result = yield* steps);
  });
  const counting = skipInSlices(engine, { prefix: 'key/' });
  await engine.runCompactionNow({ whole: true });
  engine.putManySync(
    Array.from({ length: KEYS }, (_, number) => [`key/later/${number}`, '']),
    AT_MEMORY,
  );
  compaction.isDone = true;
  expect([(await counting)!.count, result]).toEqual([2 * KEYS, undefined]);
});

test('a read starts over if a full device rolls back what it has read', async () => {
  const machine = new SimulatedMachine();
  const engine = openSlow(machine);
  fill(engine);
  await engine.flush();
  engine.putSync('a lost key', '', AT_MEMORY);
  expect(engine.count()).toBe(KEYS + 1);
  const reading = collectInSlices(engine.keys());
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', effect: 'prefix' });
  expect(resultOfSync(() => engine.putSync('b', '', { durability: 'disk' }))).toBe('STORAGE_NO_SPACE');
  expect(await reading).toHaveLength(KEYS);
});

test.for(['close', 'closeSync'] as const)('%s completes a read first', async (close) => {
  const engine = openSlow(new SimulatedMachine());
  fill(engine);
  const reading = collectInSlices(engine.keys());
  expect(reading).toBeInstanceOf(Promise);
  await engine[close]();
  expect(await reading).toHaveLength(KEYS);
});

test('a signal ends a read between two slices, and releases its snapshot', async () => {
  await using engine = openSlow(new SimulatedMachine());
  fill(engine);
  const controller = new AbortController();
  const reading = collectInSlices(engine.keys({ signal: controller.signal }));
  controller.abort(new Error('enough'));
  await expect(reading).rejects.toThrow('enough');
  expect(engine.stats().openSnapshots).toBe(0);
});

test('a short range that is read repeatedly does not wait for the ordered index', async () => {
  await using engine = openSlow(new SimulatedMachine());
  fill(engine);
  const first = () => collectInSlices(engine.keys({ limit: 1 }));
  for (let count = 0; count < 2; count += 1) engine.keys({ limit: 1 }).toArray();
  for (let round = 0; round < 4; round += 1) {
    engine.putManySync(
      Array.from({ length: 500 }, (_, number) => [`later/${round}/${number}`, '']),
      AT_MEMORY,
    );
    expect(first()).toEqual([new TextEncoder().encode(keyOf(0))]);
  }
  const other = collectInSlices(engine.keys({ limit: 1, reverse: true }));
  expect(other).toBeInstanceOf(Promise);
  await other;
});
