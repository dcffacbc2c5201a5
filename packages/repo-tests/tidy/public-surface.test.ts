/**
 * Proves that the reports in `../surface` are current, so that a new export or member is a decision that shows in a diff.
 * `npx -y pnpm@12 surface` rewrites them.
 */

import { expect, test } from 'vitest';
import { exportedValuesOf, surfaceOf } from './public-surface.ts';
import { listFiles, read, workspacePackages } from './repository.ts';

const libraries = workspacePackages().filter(
  ({ manifest }) => manifest.private !== true && manifest.exports !== undefined,
);

test.for(libraries.map((each) => [each.label, each] as const))(
  'the report of %s is current; if the change is meant, run `npx -y pnpm@12 surface`',
  async ([label, library]) => {
    await expect(surfaceOf(library)).toMatchFileSnapshot(`../surface/${label}.txt`);
  },
);

test('there is a report for each library, and no other', () => {
  expect(listFiles((path) => path.startsWith('packages/repo-tests/surface/'))).toEqual(
    libraries.map(({ label }) => `packages/repo-tests/surface/${label}.txt`).toSorted(),
  );
});

/** The README, the pages for users, and the READMEs of the libraries. */
const MANUAL = /^(?:README|docs\/(?!internals|develop).*|packages\/(?!repo-tests|build)[^/]+\/README)\.md$/;

test('the manual names every exported value; one that only our packages need belongs in `/internal`', () => {
  const code = listFiles((path) => MANUAL.test(path)).flatMap(
    (path) => read(path).match(/```[^]*?```|`[^`]+`/g) ?? [],
  );
  const named = new Set(code.join(' ').match(/\w+/g));
  const values = libraries.flatMap((library) =>
    exportedValuesOf(library).map((name) => ({ library: library.label, name })),
  );
  expect(values).toContainEqual({ library: 'open', name: 'open' });
  expect(values.filter(({ name }) => !named.has(name))).toEqual([]);
});

test('a report has values, types, inherited members and no internals', () => {
  const report = surfaceOf(libraries.find(({ label }) => label === 'engine')!);
  expect(report).toMatch(/^SingleNodeEngine$/m);
  expect(report).toMatch(/^KvStore \(type\) from @htkv\/store$/m);
  expect(report).toMatch(/^# Not exported[^#]*^class Reader \{[^}]*^ {2}getInto\(/m);
  expect(report).not.toMatch(/EngineContext|#private|\/\*\*/);
});
