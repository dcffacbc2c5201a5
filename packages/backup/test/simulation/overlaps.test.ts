/** Proves two overlaps that the simulation meets only now and then: pruning beside a restore, and an upload that outlives its store. */
import { verifyBackup } from '@htkv/backup';
import { expect, test, vi } from 'vitest';

import { runRestore } from '../../src/restore/restore-run.ts';
import { Days, HOUR_MS } from './days.ts';
import { SimulatedMachine } from './simulated-machine.ts';

test('a restore gets its time although that leaves keepMs meanwhile', async () => {
  await using days = new Days();
  const { from } = days;
  const store = await days.start(HOUR_MS);
  const [at, machine] = [days.now, new SimulatedMachine(days)];
  const writeForHours = async (): Promise<void> => {
    for (let hour = 0; hour < 10; hour += 1) {
      await machine.runFor(HOUR_MS);
      await days.write(store);
    }
  };
  const read = from.read.bind(from);
  vi.spyOn(from, 'read').mockImplementationOnce(async (...request) => {
    await writeForHours();
    return read(...request);
  });
  const { config, environment } = machine;
  expect(await runRestore({ from, at }, { fresh: () => config, environment })).toMatchObject({ entries: 1 });
  await writeForHours();
  await expect(verifyBackup({ from, at })).rejects.toMatchObject({ code: 'BACKUP_OUT_OF_RANGE' });
});

test('an upload that arrives after its store has restarted does not fork the line', async () => {
  await using days = new Days();
  const store = await days.start(HOUR_MS);
  const { machine, engine, backup } = store;
  const uploading = Promise.withResolvers<readonly [string, Uint8Array]>();
  vi.spyOn(machine, 'put').mockImplementation((name, bytes) => {
    uploading.resolve([name, bytes.slice()]);
    return Promise.reject(new Error('no response'));
  });
  await engine.put('late', '');
  await expect(backup.flush()).rejects.toThrow('no response');
  const restarted = await days.start(HOUR_MS, days.crash(store));
  await days.write(restarted);
  const [name, bytes] = await uploading.promise;
  expect(days.objects.has(name), 'the same changes were uploaded under the same name').toBe(true);
  days.objects.set(name, bytes);
  expect(await verifyBackup({ from: days.from })).toMatchObject({ entries: 4 });
});
