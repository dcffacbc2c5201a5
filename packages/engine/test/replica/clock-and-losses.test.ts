/**
 * Proves that an engine uses the clock that it is given, in all threads, and reports when a full device has
 * rolled writes back.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import { errorOf, resultOf } from '@htkv/development/results';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';
import { SharedEngine } from '../threads/shared-engine.ts';

test('entries expire by the given clock, whatever the machine says', () => {
  const machine = new SimulatedMachine();
  let time = 1_000;
  const engine = machine.open({ clock: () => time });
  engine.putSync('k', 'v', { ttl: 50 });
  expect(engine.getEntry('k')).toMatchObject({ timestamp: 1_000, expiresAt: 1_050 });
  machine.advance(1_000_000);
  expect(engine.has('k')).toBe(true);
  time = 1_049;
  engine.putSync('l', 'v');
  expect(engine.getEntry('l')!.timestamp).toBe(1_049);
  expect(engine.size).toBe(2);
  time = 1_050;
  expect([engine.has('k'), engine.size]).toEqual([false, 1]);
  expect(errorOf(() => machine.open({ clock: 5 as never }))).toMatchObject({ code: 'VALIDATION_TYPE' });
});

test('a write becomes durable in time although the given clock stands still', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ clock: () => 1_000 });
  engine.putSync('k', 'v');
  machine.advance(25);
  await machine.turn();
  expect(machine.afterPowerLoss().open().has('k')).toBe(true);
});

test('a worker thread uses the time that the main thread has used', async () => {
  let time = 1_000;
  const shared = await SharedEngine.start(1, { clock: () => time });
  try {
    shared.engine.putSync('k', 'v', { ttl: 50 });
    const has = (): Promise<boolean> => shared.threads[0]!.run((engine) => engine.has('k'), undefined);
    expect(await has()).toBe(true);
    time = 1_050;
    shared.engine.putSync('l', 'v');
    expect(await has()).toBe(false);
  } finally {
    await shared.end();
  }
});

test('a listener is notified once of what a full device rolled back', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  engine.putSync('kept', '1', { durability: 'disk' });
  const after = engine.latestSequence();
  const told: unknown[] = [];
  const stop = engine.onWritesLost((lost) => told.push(lost));
  const lose = async (): Promise<void> => {
    engine.putSync('a', '1', AT_MEMORY);
    engine.putSync('b', '2', AT_MEMORY);
    machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', effect: 'prefix' });
    machine.advance(25);
    await machine.turn();
  };
  await lose();
  expect(told).toEqual([{ after }]);
  expect(engine.stats().rollbacks).toBe(1);
  expect(engine.hasMany(['kept', 'a', 'b'])).toEqual([true, false, false]);
  stop();
  await lose();
  expect(told).toHaveLength(1);
  expect(engine.stats().rollbacks).toBe(2);
  expect(await resultOf(engine.flush())).toBe('STORAGE_NO_SPACE');
});
