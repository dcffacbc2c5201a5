/** Proves that the page of the cluster shows the published figures. */
import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { tableOf, type ClusterResults } from '../cluster/table.ts';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

test('docs/cluster.md has the table of results.json', () => {
  const results = JSON.parse(read('../cluster/results.json')) as ClusterResults;
  expect(read('../../docs/cluster.md')).toContain(tableOf(results));
});
