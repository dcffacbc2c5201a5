/** Proves properties of the deployment files that running their processes cannot show. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';
import { parse } from 'yaml';

import { readStatefulSets } from './pods/manifests.ts';

const root = join(import.meta.dirname, '../../../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

test.for([
  ['compose.yaml', ['htkv']],
  ['cluster/compose.yaml', ['node-1', 'node-2', 'node-3']],
] as const)('%s passes on every variable of backups, buckets and the cold tier', ([file, servers]) => {
  const variables = read('docs/reference/configuration.md').match(
    /(?<=`)(AWS|BACKUP|DISK|S3|TIER)_\w+(?=`)/g,
  )!;
  const { services } = parse(read(`apps/htkv-server/deploy/${file}`), { merge: true }) as {
    services: Record<string, { environment: Record<string, unknown> }>;
  };
  expect(variables).toContain('BACKUP_URL');
  for (const server of servers)
    expect(variables.filter((name) => services[server]!.environment[name] !== null)).toEqual([]);
});

test('each log server requires a machine of its own', () => {
  const { replicas, template } = readStatefulSets(join(root, 'k8s')).find(({ name }) => name === 'htkv-log')!;
  expect(template.spec.topologySpreadConstraints).toMatchObject([
    {
      topologyKey: 'kubernetes.io/hostname',
      maxSkew: 1,
      minDomains: replicas,
      whenUnsatisfiable: 'DoNotSchedule',
    },
  ]);
});
