/** Proves that a request which never ends is reported if it matters, and blocks neither `close` nor pruning for long. */
import { continuousBackup, verifyBackup } from '@htkv/backup';
import { until } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { runRestore } from '../../src/restore/restore-run.ts';
import { DAY_MS, Days } from './days.ts';
import { SimulatedMachine } from './simulated-machine.ts';

/** Resolves at the first request for a part of a snapshot, with a function that lets such requests proceed. */
function stallParts(machine: SimulatedMachine): Promise<() => void> {
  const { promise, resolve: resume } = Promise.withResolvers<void>();
  return new Promise((resolve) => {
    machine.onRequest = (name) => name.endsWith('.part') && (resolve(resume), promise);
  });
}

function restoreOn(machine: SimulatedMachine): Promise<unknown> {
  return runRestore(
    { from: machine },
    { fresh: () => machine.config, environment: machine.environment, id: 'target' },
  );
}

test('a backup reports a failure until its first snapshot is uploaded', async () => {
  const machine = new SimulatedMachine(new Days());
  const stalled = stallParts(machine);
  await using engine = machine.open();
  await using backup = await continuousBackup(engine, { to: machine });
  const resume = await stalled;
  await machine.runFor(1000);
  const during = backup.stats();
  resume();
  await backup.flush();
  expect([during, backup.stats()]).toMatchObject([
    { failure: { code: 'BACKUP_INCOMPLETE' } },
    { failure: undefined, failures: 0 },
  ]);
});

test('close abandons a hanging snapshot once the changes are shipped', async () => {
  await using days = new Days();
  days.crash(await days.start(DAY_MS));
  const machine = new SimulatedMachine(days);
  await restoreOn(machine);
  const stalled = stallParts(machine);
  const { backup } = await days.start(DAY_MS, machine);
  await stalled;
  const closing = backup.close();
  for (let step = 0; step < 16; step += 1) await machine.runFor(250);
  expect(backup.stats().isShipping).toBe(false);
  await closing;
  expect(await verifyBackup({ from: days.from })).toMatchObject({ entries: 2 });
});

test.for(['within minutes', 'by the next attempt'])(
  'the lease of a killed restore is removed %s',
  async (how) => {
    await using days = new Days();
    const store = await days.start(DAY_MS);
    const hasLease = (): boolean => [...days.objects.keys()].some((name) => name.startsWith('restoring-'));
    const killed = new SimulatedMachine(days);
    const stalled = stallParts(killed);
    void restoreOn(killed);
    const resume = await stalled;
    killed.die();
    resume();
    expect(hasLease()).toBe(true);
    await days.pass(300_000);
    await (how === 'within minutes' ? days.write(store) : restoreOn(new SimulatedMachine(days)));
    await until(() => !hasLease());
  },
);
