/** Proves that a browser can load this package, by following its imports. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

test('its entry points need nothing of Node, and no package but the state machine', () => {
  const packages = new Set<string>();
  const files = new Set(
    ['index.ts', 'internal/index.ts'].map((path) => join(import.meta.dirname, '../src', path)),
  );
  for (const file of files) {
    const source = readFileSync(file, 'utf8');
    const code = source.replaceAll(/\/\*\*[\s\S]*?\*\//g, '');
    expect(code, file).not.toMatch(/\b(?:process|Buffer|setImmediate|require)\b[.(]/);
    for (const [, name = ''] of source.matchAll(/^(?:import|export) (?!type\b)[^;]*? from '([^']+)';/gm)) {
      if (name.startsWith('.')) files.add(join(dirname(file), name));
      else packages.add(name);
    }
  }
  expect(files.size).toBeGreaterThan(20);
  expect([...packages].toSorted()).toEqual(['@htkv/state', '@htkv/state/internal']);
});
