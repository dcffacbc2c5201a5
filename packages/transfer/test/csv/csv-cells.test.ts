/** Proves that the parser of CSV inverts a writer that quotes only where it must, or at random. */
import { forSeeds, numberOf } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { rowsOf } from '../../src/csv/csv-cells.ts';

test('any table comes back cell for cell, with any line ends, wherever its text is split', async () => {
  const pieces = ['a', ' ', '"', ',', ';', '\r', '\n', '\r\n', ''];
  await forSeeds('tables', 2000, (seed) => {
    let state = numberOf(seed);
    const below = (count: number): number =>
      ((state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) >>> 8) % count;
    const cell = (): string => Array.from({ length: below(5) }, () => pieces[below(pieces.length)]).join('');
    const table = Array.from({ length: 1 + below(4) }, () => [cell(), cell(), cell()]);
    const written = (text: string): string =>
      /^"|[,\r\n]/.test(text) || below(4) === 0 ? `"${text.replaceAll('"', '""')}"` : text;
    const text = table.map((row) => row.map(written).join() + ['\n', '\r\n', '\r'][below(3)]!).join('');
    const dialect = { separator: ',', hasBlanks: false };
    const first = rowsOf(text.slice(0, below(text.length + 1)), dialect, true);
    const rest = rowsOf(text.slice(first.end), dialect, false);
    expect([first.isMalformed, rest.isMalformed, ...first.rows, ...rest.rows]).toEqual([
      false,
      false,
      ...table,
    ]);
  });
});
