/** Proves, over simulated days, that a store which runs and is not written keeps its backup, whatever others do to the bucket. */
import { listBackups, verifyBackup } from '@htkv/backup';
import { expect, test } from 'vitest';

import { runRestore } from '../../src/restore/restore-run.ts';
import { DAY_MS, Days, HOUR_MS } from './days.ts';
import { SimulatedMachine, turns } from './simulated-machine.ts';

test.for([
  { keepMs: HOUR_MS, keptMs: 2 * DAY_MS },
  { keepMs: 5 * DAY_MS, keptMs: 5 * DAY_MS },
])(
  'a snapshot of the volume that keeps less leaves an original with keepMs $keepMs all that it needs',
  async ({ keepMs, keptMs }) => {
    await using days = new Days();
    const { from } = days;
    const original = await days.start(keepMs);
    const [at, shared] = [days.now, original.backup.stats().line];
    const copy = await days.start(1000, new SimulatedMachine(days, original.machine.copyOfDisk()));
    expect(copy.backup.stats()).toMatchObject({ line: shared, snapshots: 0 });
    const busyUntil = async (time: number): Promise<void> => {
      while (days.now < time) {
        await days.pass(3 * HOUR_MS);
        await days.write(copy);
      }
    };

    await busyUntil(at + keptMs - 4 * HOUR_MS);
    expect(await verifyBackup({ from, at })).toMatchObject({ entries: 1 });
    await expect(verifyBackup({ from })).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS' });
    await busyUntil(at + keptMs + DAY_MS);
    await expect(verifyBackup({ from, at })).rejects.toMatchObject({ code: 'BACKUP_OUT_OF_RANGE' });
    expect(await verifyBackup({ from, line: original.backup.stats().line })).toMatchObject({ entries: 1 });
    // Each of the two stores reports the other once.
    expect(days.failures).toMatchObject([{ code: 'BACKUP_AMBIGUOUS' }, { code: 'BACKUP_AMBIGUOUS' }]);
  },
);

test('after a trial has shipped beside an idle store, a restore asks within a day', async () => {
  await using days = new Days();
  const { from } = days;
  const original = await days.start(7 * DAY_MS);
  const machine = new SimulatedMachine(days);
  await runRestore({ from }, { fresh: () => machine.config, environment: machine.environment });
  await days.start(7 * DAY_MS, machine);
  await days.pass(DAY_MS);
  await expect(verifyBackup({ from })).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS' });
  expect(await verifyBackup({ from, line: original.backup.stats().line })).toMatchObject({ entries: 1 });
});

test('an idle store only renews its claim, and replaces a backup that was deleted within a day', async () => {
  await using days = new Days();
  const { machine } = await days.start(7 * DAY_MS);
  const requests: string[] = [];
  machine.onRequest = (name) => requests.push(name);
  // A renewal without `replace` takes three requests.
  for (let step = 0; step < 100; step += 1) {
    days.now += 5000;
    machine.runTimers();
    await turns(8);
  }
  expect(requests).toEqual(Array.from({ length: 100 * 3 }, () => expect.stringMatching(/^shipping-/)));
  days.objects.clear();
  await days.pass(DAY_MS);
  expect(await listBackups({ from: days.from })).toHaveLength(1);
  expect(await verifyBackup({ from: days.from })).toMatchObject({ entries: 1 });
  expect(days.failures).toMatchObject([{ code: 'BACKUP_DAMAGED' }]);
});
