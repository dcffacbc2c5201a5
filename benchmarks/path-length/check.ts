/**
 * Gate: no call through `open` enters over a fifth more functions than `budgets.json` records. `--update` rewrites that file, and
 * `--explain ROW` lists the functions that a row enters most often. Run it on the build, with `--conditions=built`.
 */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

import { tableOf } from '../report/markdown.ts';
import { BUDGETS_FILE, budgetsOf, violationsOf, type Budgets } from './budgets.ts';
import { measurePathLength } from './measure.ts';

const { values } = parseArgs({ options: { update: { type: 'boolean' }, explain: { type: 'string' } } });
const table = measurePathLength(mkdtempSync(join(tmpdir(), 'htkv-path-')), values.explain);
if (values.update === true)
  writeFileSync(BUDGETS_FILE, `${JSON.stringify(budgetsOf(table), undefined, 2)}\n`);
const budgets = JSON.parse(readFileSync(BUDGETS_FILE, 'utf8')) as Budgets;

const rows = table.rows.map((row) => ({
  ...row,
  figures: { budget: budgets[row.title] ?? 0, ...row.figures },
}));
console.log(tableOf({ ...table, rows }));
if (values.explain !== undefined && !rows.some(({ title }) => title === values.explain))
  throw new RangeError(`--explain must be the title of a row, received ${values.explain}`);

const violations = violationsOf(table, budgets);
if (violations.length > 0) {
  console.error(
    `\n${violations.join('\n')}\n` +
      'Find the cause with `npx -y pnpm@12 path-length --explain ROW`, or accept it with `npx -y pnpm@12 path-length --update`',
  );
  process.exitCode = 1;
}
