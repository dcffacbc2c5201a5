/**
 * Every workload of three operations, crashed before every call.
 */
import { test } from 'vitest';

import { runShortWorkloads } from './short-workloads.ts';

test('every crash in every workload of 3 operations is survived', () => {
  runShortWorkloads(3, 1);
});
