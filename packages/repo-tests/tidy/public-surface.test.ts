/**
 * Proves that the reports in `../surface` are current, so that a new export or member is a decision that shows in a diff.
 * `npx -y pnpm@12 surface` rewrites them.
 */

import { expect, test } from 'vitest';
import { surfaceOf } from './public-surface.ts';
import { listFiles, workspacePackages } from './repository.ts';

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

/** What this test counts at 0.3.0. It may only fall. */
const RELEASED_WORDS_OF_STORAGE = 4313;

test('no more of the inside of storage is reached than was released: a new member or parameter is `@internal`', () => {
  const report = surfaceOf(libraries.find(({ label }) => label === 'storage')!);
  const declarations = report.split(/^# Not exported.*/m)[1]!.split('\n\n');
  // It names only members of the released `NodeImage`.
  const inside = declarations.filter((text) => !text.startsWith('interface NodeContent '));
  expect(inside.join('\n').match(/\w+/g)!.length).toBeLessThanOrEqual(RELEASED_WORDS_OF_STORAGE);
});

test('a report has values, types, inherited members and no internals', () => {
  const report = surfaceOf(libraries.find(({ label }) => label === 'engine')!);
  expect(report).toMatch(/^SingleNodeEngine$/m);
  expect(report).toMatch(/^KvStore \(type\) from @htkv\/store$/m);
  expect(report).toMatch(/^# Not exported[^#]*^class Reader \{[^}]*^ {2}getInto\(/m);
  expect(report).not.toMatch(/EngineContext|#private|\/\*\*/);
});
