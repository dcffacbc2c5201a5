/** The main entry of `hightower-kv` has every name of the engine and of this package, types included. */
import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

function namesIn(...paths: string[]): Set<string> {
  const text = paths.map((path) => readFileSync(new URL(path, import.meta.url), 'utf8')).join('');
  return new Set(
    text
      .match(/\{[^}]*\}/g)!
      .join('')
      .match(/\w+/g),
  );
}

test('the lists of exports agree', () => {
  expect(namesIn('../src/internal/index.ts')).toEqual(
    namesIn('../src/index.ts', '../../engine/src/index.ts'),
  );
});
