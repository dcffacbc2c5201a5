/** Proves that the reference lists exactly the server's metrics and all its variables, and that alerts use metrics that exist. */

import { expect, test } from 'vitest';
import { listFiles, read } from './repository.ts';

const metricsIn = (path: string): Set<string> => new Set(read(path).match(/\bhtkv_\w+/g));
const metrics = metricsIn('packages/server/src/observation/metrics.ts');

test('the reference lists every metric, and no other', () => {
  expect(metrics.size).toBeGreaterThan(50);
  expect(metricsIn('docs/reference/metrics.md')).toEqual(metrics);
});

test('every alert uses metrics that exist', () => {
  const used = [...metricsIn('docs/operate/monitoring.md')];
  expect(used.length).toBeGreaterThan(20);
  expect(used.filter((name) => !metrics.has(name))).toEqual([]);
});

test('the reference lists every variable of the server', () => {
  const page = read('docs/reference/configuration.md');
  const variables = listFiles((path) => path.startsWith('packages/server/src/program/')).flatMap((path) =>
    Array.from(read(path).matchAll(/\benv(?:\[|, )'([A-Z_]+)'/g), ([, name = '']) => name),
  );
  expect(variables.length).toBeGreaterThan(30);
  expect(variables.filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
});
