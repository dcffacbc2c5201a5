/** Proves that `@htkv/engine/store` runs without Node, as the package of stores does. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test('the released entry point of stores loads nothing but the package of stores', () => {
  const source = readFileSync(join(import.meta.dirname, '../../../engine/src/store/index.ts'), 'utf8');
  expect(new Set(source.match(/(?<= from ')[^']+/g))).toEqual(new Set(['@htkv/store']));
});
