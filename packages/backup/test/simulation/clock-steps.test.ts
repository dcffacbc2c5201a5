/** Proves that a system clock that jumps a year ahead prunes nothing early, and that pruning resumes if the clock stays there. */
import { verifyBackup } from '@htkv/backup';
import { expect, test } from 'vitest';

import { DAY_MS, Days, HOUR_MS } from './days.ts';

test.for(['while the store runs', 'at a restart'])('a step %s', async (when) => {
  await using days = new Days();
  let store = await days.start(7 * DAY_MS);
  const point = { from: days.from, at: days.now };
  const writeEvery = async (pauseMs: number): Promise<void> => {
    for (let write = 0; write < 5; write += 1) {
      await days.pass(pauseMs);
      await days.write(store);
    }
  };
  await writeEvery(DAY_MS);
  const machine = when === 'at a restart' ? days.crash(store) : store.machine;
  machine.clockStepMs = 365 * DAY_MS;
  if (machine !== store.machine) store = await days.start(7 * DAY_MS, machine);
  await writeEvery(HOUR_MS);
  expect(await verifyBackup(point)).toMatchObject({ entries: 1 });
  const afterStep = { ...point, at: days.now + machine.clockStepMs };
  await writeEvery(5 * DAY_MS);
  await store.backup.close();
  await expect(verifyBackup(afterStep)).rejects.toThrow('too early');
});
