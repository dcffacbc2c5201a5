/** Proves that the console computes rates and percentiles from the histogram as the server writes it. */
import { expect, test } from 'vitest';

import {
  requestsBetween,
  requestTotalsOf,
  type RequestTotals,
} from '../../src/console/page/request-figures.ts';
import { RequestDurations } from '../../src/counts/request-durations.ts';

test('only the requests between two readings count, without those for the plots', async () => {
  const durations = new RequestDurations();
  const totals = async (): Promise<RequestTotals> =>
    requestTotalsOf(await RequestDurations.textOf([await durations.figures()]));
  durations.observe('GET', '/values/*', 500, 9000);
  const before = await totals();
  for (let index = 0; index < 96; index += 1) durations.observe('GET', '/values/*', 200, 0.2);
  for (const status of [404, 403, 412, 507]) durations.observe('PUT', '/values/*', status, 70);
  durations.observe('GET', '/metrics', 200, 1);
  const after = await totals();
  expect(requestsBetween(before, after, 2)).toEqual({
    perSecond: 50,
    refusedPerSecond: 1,
    failedPerSecond: 0.5,
    medianMs: expect.closeTo((0.5 * 50) / 96),
    p99Ms: expect.closeTo(87.5),
  });
  expect(requestsBetween(after, after, 2)).toMatchObject({ perSecond: 0, medianMs: undefined });
  expect(requestsBetween(after, before, 2)).toBeUndefined();
});
