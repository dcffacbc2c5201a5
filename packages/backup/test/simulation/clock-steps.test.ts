/** Proves that a system clock that jumps a year ahead prunes nothing early, that pruning resumes, and that no restore trusts its dates. */
import { verifyBackup } from '@htkv/backup';
import { errorCode } from '@htkv/state';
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

test.for([5000, HOUR_MS])(
  'after a clock was %d ms ahead for hours, the times of that period are refused',
  async (stepMs) => {
    await using days = new Days();
    const store = await days.start(7 * DAY_MS);
    const times: number[] = [];
    for (const clockStepMs of [0, 0, stepMs, stepMs, 0, 0]) {
      await days.write(store);
      store.machine.clockStepMs = clockStepMs;
      await days.write(store);
      times.push(days.now + 1);
      await days.pass(2 * HOUR_MS);
    }
    const results = times.map((at) =>
      verifyBackup({ from: days.from, at }).then(({ entries }) => entries, errorCode),
    );
    const refused = 'BACKUP_OUT_OF_RANGE';
    expect(await Promise.all(results)).toEqual([3, 5, refused, refused, refused, 13]);
  },
);
