/**
 * Proves that every section of `docs/reference/durability.md` has a row in `docs/internals/durability-tests.md`, and that every test
 * which those rows name exists.
 */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const root = new URL('../../../', import.meta.url);
const page = readFileSync(new URL('docs/reference/durability.md', root), 'utf8');
const table = readFileSync(new URL('docs/internals/durability-tests.md', root), 'utf8');
const named = Array.from(table.matchAll(/`((?:storage|engine)\/test\/[\w/-]+)`/g), ([, path]) => path!);

test('every test that is named exists', () => {
  expect(named.length).toBeGreaterThan(20);
  // A name leaves out the suffixes of its kind.
  const missing = named.filter(
    (path) => globSync(`packages/${path}{,.*}.test.ts`, { cwd: root }).length === 0,
  );
  expect(missing).toEqual([]);
});

test('every section has a row that names its tests', () => {
  const sections = Array.from(page.matchAll(/^## (.+)$/gm), ([, title]) => title);
  const rows = Array.from(
    table.matchAll(/^\| \[(.+?)\]\(.+`(?:storage|engine)\/test\//gm),
    ([, title]) => title,
  );
  expect(rows).toEqual(sections);
});
