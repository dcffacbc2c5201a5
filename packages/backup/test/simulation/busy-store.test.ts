/** Proves, on a simulated clock, that shipping keeps up with a program that writes at full speed. */
import { continuousBackup } from '@htkv/backup';
import { until } from '@htkv/development/real-time';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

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
