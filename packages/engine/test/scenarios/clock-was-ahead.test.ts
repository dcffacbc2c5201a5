/**
 * Proves that a clock that was a year ahead shows in the statistics, and that a reset undoes it for good: over a close and a
 * power loss, whatever records, checkpoints, snapshots and sweeps still have the wrong time.
 */
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const HOUR = 3_600_000;
const YEAR = 365 * 24 * HOUR;

/** An engine with an entry that expires in an hour, and `whileAhead` done under a clock that has been corrected since. */
async function afterWrongClock(
  whileAhead: (engine: SingleNodeEngine, machine: SimulatedMachine) => unknown,
  config: StoreConfig = {},
): Promise<{ readonly machine: SimulatedMachine; readonly engine: SingleNodeEngine }> {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(config);
  engine.putSync('token', 'secret', { ttl: HOUR });
  machine.now += YEAR;
  engine.putSync('any', 'write');
  await whileAhead(engine, machine);
  machine.now -= YEAR;
  return { machine, engine };
}

test.for(['a close', 'a power loss'] as const)(
  'the reset survives %s, and a checkpoint of the wrong time',
  async (end) => {
    const before = await afterWrongClock((engine, machine) => machine.runUntil(engine.checkpoint()));
    before.engine.closeSync();
    let { machine } = before;
    let engine = machine.open();
    expect([engine.stats().clockAheadMs, engine.has('token'), engine.size]).toEqual([YEAR, false, 1]);
    expect(await machine.runUntil(engine.resetClock())).toBe(YEAR);
    expect([engine.stats().clockAheadMs, engine.has('token'), engine.size, engine.count()]).toEqual([
      0,
      true,
      2,
      2,
    ]);
    if (end === 'a close') engine.closeSync();
    else machine = machine.afterPowerLoss();
    engine = machine.open();
    expect([engine.stats().clockAheadMs, engine.has('token')]).toEqual([0, true]);
    engine.putSync('session', 'secret', { ttl: 50 });
    machine.now += 50;
    expect(engine.has('session')).toBe(false);
    engine.closeSync();
  },
);

test('after the reset the time again never goes back by itself', async () => {
  const before = await afterWrongClock(() => undefined);
  const { machine } = before;
  before.engine.closeSync();
  const engine = machine.open();
  await machine.runUntil(engine.resetClock());
  machine.now += HOUR;
  expect(engine.has('token')).toBe(false);
  engine.closeSync();
  machine.now -= HOUR;
  expect(machine.open({ readOnly: true }).has('token')).toBe(false);
});

test('a write within the same millisecond has the right time, and an older snapshot does not undo the reset', async () => {
  const { machine, engine } = await afterWrongClock(() => undefined);
  using snapshot = engine.snapshot();
  for (const value of ['slow path', 'fast path']) engine.putSync('any', value);
  const reset = engine.resetClock();
  engine.putSync('any', 'after');
  expect(engine.getEntry('any')?.timestamp).toBe(machine.now);
  await machine.runUntil(reset);
  expect([snapshot.has('token'), engine.has('token'), engine.stats().clockAheadMs]).toEqual([false, true, 0]);
});

test('a sweep that has begun under the wrong time removes no more', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ expirySweepIntervalMs: 1000, expirySweepKeysPerSecond: 100 });
  for (let key = 0; key < 200; key += 1) engine.putSync(`key ${key}`, '', { ttl: HOUR });
  machine.now += YEAR;
  await machine.runFor(1000);
  machine.now -= YEAR;
  const { keysSwept } = engine.stats().sweep;
  await machine.runUntil(engine.resetClock());
  await machine.runFor(5000);
  expect([keysSwept, engine.size]).toEqual([64, 200 - 64]);
});

test.for([
  ['in memory', {}],
  ['on disk', { maxSegmentSize: 4096, memoryBudget: 2 ** 20 }],
] as const)(
  'tombstones from the future are kept for the grace period from the reset on: %s',
  async ([, config]) => {
    const deleteMany = (engine: SingleNodeEngine): void => {
      for (let key = 0; key < 1500; key += 1) engine.putSync(`key ${key}`, '');
      for (let key = 0; key < 1500; key += 1) engine.deleteSync(`key ${key}`);
      for (const key of ['key 7', 'token']) engine.putSync(key, 'back');
    };
    const before = await afterWrongClock(deleteMany, config);
    await before.machine.runUntil(before.engine.resetClock());
    const machine = before.machine.afterPowerLoss();
    const engine = machine.open(config);
    const indexedAfter = async (milliseconds: number): Promise<number> => {
      machine.now += milliseconds;
      await machine.runUntil(engine.runCompactionNow({ whole: true }));
      return engine.stats().indexedKeys;
    };
    expect([await indexedAfter(290_000), await indexedAfter(20_000)]).toEqual([1502, 3]);
    expect([engine.getString('key 7'), engine.count()]).toEqual(['back', 3]);
  },
);

test('segments from the future do not keep their garbage as history', async () => {
  const overwrite = (engine: SingleNodeEngine): void => {
    for (let count = 0; count < 600; count += 1) engine.putSync('any', 'overwritten');
  };
  const { machine, engine } = await afterWrongClock(overwrite, {
    maxSegmentSize: 4096,
    compactionIntervalMs: 1000,
  });
  expect(engine.stats().segments.length).toBeGreaterThan(10);
  await machine.runUntil(engine.resetClock());
  await machine.runFor(3000);
  expect(engine.stats().segments.length).toBeLessThan(4);
});

test('a read-only engine shows the difference, and refuses the reset', async () => {
  const { machine, engine } = await afterWrongClock(() => undefined);
  engine.closeSync();
  const reader = machine.open({ readOnly: true });
  await expect(reader.resetClock()).rejects.toMatchObject({ code: 'STORAGE_READ_ONLY' });
  expect(reader.stats().clockAheadMs).toBe(YEAR);
});

test.for([Number.NaN, undefined, Infinity, 1.7e18])(
  'one reading of %s is refused, and does not stay',
  (wrong) => {
    const machine = new SimulatedMachine();
    const readings: unknown[] = [];
    const engine = machine.open({
      clock: () => (readings.length > 0 ? readings.pop() : machine.now) as number,
    });
    readings.push(wrong);
    expect(() => engine.putSync('key', 'value', { ttl: 1000 })).toThrow('clock must return milliseconds');
    engine.putSync('key', 'value', { ttl: 1000 });
    machine.now += 1000;
    expect(engine.has('key')).toBe(false);
    engine.closeSync();
  },
);

test('an engine that follows its clock waits for a snapshot, and then lets nothing reappear', async () => {
  const machine = new SimulatedMachine({ isManual: true, now: Date.UTC(2027, 0) });
  const engine = machine.open();
  await engine.followClock();
  for (let key = 0; key < 200; key += 1) engine.putSync(`key ${key}`, '', { ttl: HOUR });
  engine.commitSync([{ type: 'set', system: 'other', key: 'key', value: '', expiresAt: machine.now + HOUR }]);
  const snapshot = engine.snapshot();
  machine.now += YEAR;
  expect(engine.size).toBe(0);
  machine.now -= YEAR;
  await machine.runFor(5000);
  expect([engine.stats().clockAheadMs! > HOUR, snapshot.count()]).toEqual([true, 200]);
  snapshot[Symbol.dispose]();
  await machine.runFor(60_000);
  for (const each of [engine, machine.afterPowerLoss().open()])
    expect([each.stats().clockAheadMs, each.size, each.system('other').count()]).toEqual([0, 0, 0]);
});
