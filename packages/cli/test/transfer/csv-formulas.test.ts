/** Proves that no reader of an exported table finds a formula in it, whatever its separator, and that the entries come back. */
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { CsvEncoder } from '../../src/transfer/csv-rows.ts';
import { runCommand } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';

const PIECES = ['', 'x', '1', ' ', '"', "'", ',', ';', '\t', '\r', '\n', '=', '+', '-', '@'];
const joined = (texts: readonly string[]): string[] => [
  ...new Set(texts.flatMap((text) => PIECES.map((piece) => text + piece))),
];
const SHORT = joined(PIECES);
const TEXTS = [
  ...joined(SHORT),
  'x;=1+1;',
  'x;"=1+1',
  'x; "=1',
  'x;-1;y',
  'x\n-1;y',
  'x;-1\ty',
  'x;-1+1;',
  "x;'=1",
];

const rowOf = (key: string, value: string): string =>
  new CsvEncoder().encode({ key: Buffer.from(key), value: Buffer.from(value) });

/** As spreadsheets read: a quote counts only at the start of a cell, and text after the closing one belongs to the cell. */
function formulasIn(table: string, separators: string): string[] {
  const cell = new RegExp(`(?:"((?:[^"]|"")*)"?)?([^${separators}\\r\\n]*)[^]?`, 'gy');
  const cells = Array.from(
    table.matchAll(cell),
    ([, quoted = '', rest = '']) => quoted.replaceAll('""', '"') + rest,
  );
  return cells.filter((text) => /^(?: *=|[+\-@])/.test(text) && !/^[+-]\d+$/.test(text));
}

test.for([',', ';', '\t', ',;\t', ';\t'])('a reader that splits at %j finds no formula', (separators) => {
  const rows = TEXTS.flatMap((text) => [rowOf(text, '1+1'), rowOf('k', text), rowOf(text, '-1')]);
  expect(rows.flatMap((row) => formulasIn(row, separators))).toEqual([]);
  expect(formulasIn(rows.join(''), separators)).toEqual([]);
});

test('other text with separators stays readable', () => {
  for (const text of ['a;b', '1;-2;3', 'a\n  - b', '{\n  "@id": 1\n}', 'a=1; b=2'])
    expect(rowOf('k', text)).toContain(',utf8,');
});

test('all entries come back', async () => {
  const dataDir = await storeOf([...SHORT, ...TEXTS.slice(-8)].map((text) => [text, text] as const));
  const { bytes } = await runCommand(['export', '-d', dataDir, '-f', 'csv']);
  const copy = join(freshDirectory(), 'copy');
  expect(await runCommand(['import', '-d', copy], { stdin: [bytes] })).toMatchObject({ code: 0 });
  const list = async (directory: string): Promise<string> =>
    (await runCommand(['list', '--hex', '-d', directory])).stdout;
  expect(await list(copy)).toBe(await list(dataDir));
});
