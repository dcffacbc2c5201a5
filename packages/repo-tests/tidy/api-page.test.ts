/**
 * Proves that `docs/reference/api.md`, with the page for authors of replicas and tiers, names every call and every option that the
 * declarations of the engine have, and the defaults of the configuration that are plain values. Also proves that
 * `docs/reference/open.md` has a section for every member of `Database`.
 */

import { expect, test } from 'vitest';
import { read } from './repository.ts';

const page = read('docs/reference/api.md') + read('docs/reference/configuration.md');
const bothPages = page + read('docs/internals/replicas-and-tiers.md');
const named = new Set(
  Array.from(bothPages.matchAll(/`([^`\n]+)`/g), ([, code = '']) => code.match(/\w+/g) ?? []).flat(),
);

/** Names that lines of a source declare. */
function declared(file: string, line: RegExp): string[] {
  return Array.from(read(`packages/${file}`).matchAll(line), ([, name = '']) => name);
}

test('every call is there', () => {
  const calls = [
    ...[
      'store/src/store/kv-engine.ts',
      'store/src/read/kv-reader.ts',
      'store/src/transaction/kv-transaction.ts',
    ].flatMap((file) => declared(file, /^ {2}(?:readonly )?(\w+)(?:<\w+>)?\(/gm)),
    ...[
      'engine/src/engine/single-node-engine.ts',
      'engine/src/read/reader.ts',
      'engine/src/engine/key-space.ts',
    ].flatMap((file) => declared(file, /^ {2}(?:static )?(?:override )?(?:async )?(\w+)\(/gm)),
  ].filter((name) => name !== 'constructor');
  expect(calls.length).toBeGreaterThan(60);
  expect(calls.filter((name) => !named.has(name))).toEqual([]);
});

test('every option is there', () => {
  const options = [
    'engine/src/config/store-config.ts',
    'store/src/input/write-options.ts',
    'store/src/input/range.ts',
    'store/src/watch/change.ts',
    'store/src/transaction/kv-transaction.ts',
    'engine/src/maintenance/verify.ts',
  ].flatMap((file) => declared(file, /^ {2}readonly (\w+)\?:/gm));
  expect(options.length).toBeGreaterThan(50);
  expect(options.filter((name) => !named.has(name))).toEqual([]);
});

test('the defaults of the configuration are those of the engine', () => {
  const rows = Array.from(page.matchAll(/^\| (`.+?`) \| (.+?) \| .+ \|$/gm), ([, names = '', values = '']) =>
    names.split(', ').map((name, index) => [name, values.split(', ')[index]] as const),
  );
  const told = new Map(rows.flat());
  const constants = read('packages/engine/src/config/store-config.ts').matchAll(
    /^ {2}(\w+): ('.+'|[\w.]+),$/gm,
  );
  const defaults = Array.from(
    constants,
    ([, name = '', value = '']) => [`\`${name}\``, value] as const,
  ).filter(([, value]) => /^('|\d|true|false)/.test(value));
  expect(defaults.length).toBeGreaterThan(14);
  for (const [name, value] of defaults) {
    expect(told.get(name)?.replaceAll('`', ''), name).toBe(value.replace('_', ','));
  }
});

test('every member of Database has a heading and a signature, and nothing else has', () => {
  const interfaces = read('packages/open/src/database.ts').match(
    /^(?:export )?interface (?:Database|ValueCalls)\b[^]*?^\}/gm,
  );
  expect(interfaces).toHaveLength(2);
  const members = interfaces!.join('\n').matchAll(/^ {2}(?:readonly )?(\w+)[<(:?]/gm);
  const sections = read('docs/reference/open.md').matchAll(/^### `db\.(\w+)`\n\n`\1[<(:]/gm);
  const names = new Set(Array.from(members, ([, name]) => name));
  expect(names.size).toBeGreaterThan(20);
  expect(new Set(Array.from(sections, ([, name]) => name))).toEqual(names);
});
