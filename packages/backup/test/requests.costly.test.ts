/** Proves what a backup costs in requests and objects, by counting them over 25 minutes of writes. */
import { expect, test } from 'vitest';

import { DAY_MS, Trial } from './trial.ts';

test('an idle store ships nothing, a busy one lists once a minute, and its objects stay few', async () => {
  await using trial = new Trial();
  const { objects } = trial;
  const list = objects.list.bind(objects);
  let listings = 0;
  objects.list = (after, signal) => {
    if (after === '') listings += 1;
    return list(after, signal);
  };
  const engine = trial.open();
  const backup = await trial.start(engine);
  for (let second = 0; second < 1500; second += 1) {
    trial.now += 1000;
    await engine.put('key', String(second));
    await backup.flush();
  }
  expect(listings).toBe(27);
  await backup.close();
  expect(listings).toBe(28);
  expect(objects.objects.size).toBeLessThan(350);
  const at = trial.now - 1400_000;
  expect((await trial.restore({ at })).get('key')).toEqual(new TextEncoder().encode('99'));

  await using idle = await trial.start(engine);
  await idle.close();
  await using again = await trial.start(engine);
  const { requests } = objects;
  trial.now += 30 * DAY_MS;
  await again.flush();
  expect([objects.requests, again.stats().lagMs]).toEqual([requests, 0]);
});
