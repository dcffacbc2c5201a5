/** Proves, on a simulated clock, that shipping keeps up with a program that writes at full speed. */
import { continuousBackup } from '@htkv/backup';
import { until } from '@htkv/development/real-time';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { TimeSlices } from '../../src/base/time-slices.ts';
import { SimulatedMachine } from './simulated-machine.ts';

test('the round after a large one does not wait for the interval', async () => {
  const world = { random: new SeededRandom('busy'), objects: new Map(), late: [], now: Date.UTC(2026, 5) };
  const machine = new SimulatedMachine(world);
  await using engine = machine.open();
  await using backup = await continuousBackup(engine, { to: machine });
  await backup.flush();
  for (let key = 0; key < 5; key += 1) engine.putSync(String(key), world.random.bytes(2 ** 20));
  machine.onRequest = () => {
    machine.onRequest = undefined;
    engine.putSync('meanwhile', '');
  };
  world.now += 1000;
  machine.runTimers();
  await until(() => backup.stats().objects === 2);
  expect(backup.stats().bytes).toBeGreaterThan(5 * 2 ** 20);
});

test.for([
  { turnMs: 0, sliceMs: 2 },
  { turnMs: 10, sliceMs: 5 },
  { turnMs: 1000, sliceMs: 12 },
])('beside turns of $turnMs ms, a slice has $sliceMs ms', async ({ turnMs, sliceMs }) => {
  let now = 0;
  const slices = new TimeSlices(
    () => now,
    (task) => {
      now += turnMs;
      task();
    },
  );
  await slices.next();
  while (!slices.isOver) now += 1;
  expect(now - turnMs).toBe(sliceMs);
});
