/** Proves that long work does not read the whole log, or compact many segments, within one turn of the event loop. */
import { setImmediate } from 'node:timers/promises';

import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { localStoreOf, openInMemory, ShippingPort } from '@htkv/engine/internal';
import { clearStore, PLAIN_BACKEND } from '@htkv/store/internal';
import { expect, test, vi } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const PAGES = 12;
const SWEEP_MS = 5;

/** Every step takes longer than a slice. */
function openSlow(machine: SimulatedMachine, config: StoreConfig = {}): SingleNodeEngine {
  let time = 0;
  const environment = { ...machine.environment, monotonicTime: () => (time += 100) };
  return SingleNodeEngine.openSync({ dataDir: DIRECTORY, memoryBudget: 2 ** 24, ...config }, environment);
}

const JOBS: Record<string, (engine: SingleNodeEngine, machine: SimulatedMachine) => unknown> = {
  'requested compaction': (engine) => engine.runCompactionNow(),
  'regular compaction': (_, machine) => machine.advance(SWEEP_MS),
  'the expiry sweep': (_, machine) => machine.advance(SWEEP_MS),
  'a continuous backup': (engine) => new ShippingPort(engine).prepareSnapshot(),
};

test.for(Object.keys(JOBS))('%s reads the expiry times of a reopened store in slices', async (job) => {
  const machine = new SimulatedMachine();
  const first = openSlow(machine);
  for (let key = 0; key < PAGES * 100; key += 1) first.putSync(String(key), new Uint8Array(10_000));
  first.putSync('session', '', { ttl: 1_000_000 });
  await first.checkpoint();
  await first.close();
  await using engine = openSlow(machine, {
    compactionIntervalMs: job === 'regular compaction' ? SWEEP_MS : 0,
    expirySweepIntervalMs: job === 'the expiry sweep' ? SWEEP_MS : 0,
  });
  const learn = vi.spyOn(engine.parts.store.context.index.counts, 'learnExpiryTimes');
  const done = JOBS[job]!(engine, machine);
  const pagesByTurn: number[] = [];
  while (pagesByTurn.length < 100 * PAGES) {
    pagesByTurn.push(learn.mock.results.filter(({ value }) => value === true).length);
    learn.mockClear();
    await setImmediate();
  }
  await done;
  expect(pagesByTurn.reduce((sum, pages) => sum + pages)).toBeGreaterThanOrEqual(PAGES - 1);
  expect(Math.max(...pagesByTurn)).toBe(1);
});

test('a clear waits for compaction, which none of its commits has to do', async () => {
  await using engine = openInMemory({ maxSegmentSize: 2 ** 20 });
  const count = 20_000;
  for (let key = 0; key < count; key += 1) engine.putSync(String(key), new Uint8Array(1000));
  const { compactor } = engine.parts.store;
  const advance = vi.spyOn(compactor, 'advance');
  const relieve = compactor.relieve.bind(compactor);
  let stepsOfWrites = 0;
  vi.spyOn(compactor, 'relieve').mockImplementation(() => {
    const before = advance.mock.calls.length;
    relieve();
    stepsOfWrites += advance.mock.calls.length - before;
  });
  expect(
    await clearStore(engine, undefined, {}, { ...PLAIN_BACKEND, local: () => localStoreOf(engine) }),
  ).toBe(count);
  expect([stepsOfWrites, engine.size]).toEqual([0, 0]);
  expect(advance.mock.calls.length).toBeGreaterThan(10);
});
