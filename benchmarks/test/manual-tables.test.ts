/** Proves that these benchmarks run, and that the manual has each row that they print. It asserts nothing about speed. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';

test.for([
  { program: 'originals/main.ts', size: '1', page: 'migrating.md', labels: 3, rows: 28 },
  { program: 'index-budget.ts', size: '1000', page: 'capacity.md', labels: 1, rows: 3 },
])('$program prints the rows of $page', ({ program, size, page, labels, rows }) => {
  const command = ['--expose-gc', join(import.meta.dirname, '..', program), size];
  const printed = execFileSync(process.execPath, command, { encoding: 'utf8' }).match(
    /^\|.*\d (?:[kM]?\/s|ms) \|.*$/gm,
  )!;
  const text = readFileSync(join(import.meta.dirname, '../../docs/reference', page), 'utf8').replaceAll(
    / +/g,
    ' ',
  );
  expect(printed).toHaveLength(rows);
  for (const row of printed) expect(text).toContain(row.split('|', labels + 1).join('|'));
});
