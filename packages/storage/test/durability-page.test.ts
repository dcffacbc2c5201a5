/** Checks that every test named in `docs/internals/durability-tests.md` exists. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const root = new URL('../../../', import.meta.url);
const table = readFileSync(new URL('docs/internals/durability-tests.md', root), 'utf8');
const named = Array.from(table.matchAll(/`((?:storage|engine|open)\/test\/[\w/-]+)`/g), ([, path]) => path!);

test('every test that is named exists', () => {
  expect(named.length).toBeGreaterThan(20);
  // A name leaves out the suffixes of its kind.
  const missing = named.filter(
    (path) => globSync(`packages/${path}{,.*}.test.ts`, { cwd: root }).length === 0,
  );
  expect(missing).toEqual([]);
});
