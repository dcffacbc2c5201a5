/** Proves that the pages and charts show the published results file. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { TABLES } from '../command-line.ts';
import { tableOf } from '../report/markdown.ts';
import { publishedFiles } from '../report/pages.ts';
import { geometricMean, joinParts, type Results, type Table } from '../report/results.ts';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const published = JSON.parse(read('benchmarks/published.json')) as Results;

test('the pages and charts are those of published.json', () => {
  const files = publishedFiles(published, read);
  for (const [path, text] of Object.entries(files)) expect(read(path)).toBe(text);
});

test('the mean of the application covers its whole table', () => {
  expect(published.tables['open']!.rows.filter((row) => row.isInMean !== true)).toEqual([]);
});

test('the benchmarks page shows every table', () => {
  const page = read('docs/reference/benchmarks.md');
  expect(TABLES.filter((name) => !page.includes(`<!-- measured: ${name} -->`))).toEqual([]);
});

test('the parts of a run are from one machine, and repeat no table', () => {
  const table = { rounds: 1, rows: [] };
  const first: Results = {
    machine: 'one',
    date: '2026-01-31',
    versions: {},
    isComplete: true,
    tables: { open: table },
  };
  const second = { ...first, isComplete: false, tables: { idle: table } };
  expect(joinParts([first, second])).toEqual({ ...second, tables: { open: table, idle: table } });
  expect(() => joinParts([first, { ...second, machine: 'other' }])).toThrow('different machines');
  expect(() => joinParts([first, first])).toThrow('the table open was measured more than once');
});

test('ratios are to the best peer of each row, or to a named one', () => {
  const table: Table = {
    keys: 1000,
    rounds: 1,
    rows: [
      { title: 'gets', unit: '/s', figures: { ours: 8e6, one: 1e6, other: 5e5 }, isInMean: true },
      { title: 'scans', unit: '/s', figures: { ours: 1000, one: 1500, other: 2000 }, isInMean: true },
      { title: 'opening', unit: 'ms', figures: { ours: 10, one: 1, other: 20 } },
    ],
  };
  expect(tableOf(table).replaceAll(/ +/g, ' ').split('\n').slice(2)).toEqual([
    '| gets | **8.00 M/s** | 1.00 M/s | 500 k/s | 8.00 x |',
    '| scans | 1.00 k/s | 1.50 k/s | **2.00 k/s** | 0.50 x |',
    '| opening | 10 ms | **1 ms** | 20 ms | 0.10 x |',
    '| **geometric mean** | | | | **2.00 x** |',
  ]);
  expect(geometricMean(table, 'other')).toBeCloseTo(Math.sqrt(16 * 0.5));
});
