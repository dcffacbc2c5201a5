/** Proves that the page of the cluster shows the published figures. */
import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { tableOf, type ClusterResults } from '../cluster/table.ts';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

test.for(['results.json', 'results-with-leases.json'])(
  'docs/reference/cluster.md has the table of %s',
  (file) => {
    const results = JSON.parse(read(`../cluster/${file}`)) as ClusterResults;
    expect(read('../../docs/reference/cluster.md')).toContain(tableOf(results));
  },
);
