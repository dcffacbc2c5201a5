/** The main entry of `hightower-kv` has every name of the engine, types included. */
import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

function namesIn(path: string): string[] {
  return readFileSync(new URL(path, import.meta.url), 'utf8')
    .match(/\{[^}]*\}/g)!
    .join('')
    .match(/\w+/g)!;
}

test('no export of the engine is missing', () => {
  expect(namesIn('../src/index.ts')).toEqual(expect.arrayContaining(namesIn('../../engine/src/index.ts')));
});
