/** Proves that each kind of workload that the earlier systems published has a row. `benchmark.test.ts` runs them. */

import { expect, test } from 'vitest';

import { WORKLOADS } from '../questions/earlier-systems.ts';

const names = WORKLOADS.flatMap(([published]) => Object.keys(published)).join('\n');

test.for([
  'write, 1 KB',
  'get_4k/hot',
  'get_4k/cold',
  '80-20',
  'batches',
  ', 4 at a time',
  ', 64 at a time',
  'sharding overhead',
  'get_prefix',
  'run_compaction_now',
])('there is a row for "%s"', (workload) => {
  expect(names).toContain(workload);
});
