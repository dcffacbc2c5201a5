/**
 * Makes a run the published one: `node publish.ts [FILE...]`, by default the results file of the last run. Several files are
 * the parts of a run that was made in several calls. Writes `published.json`, and the pages and charts that show it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { RESULTS_FILE, TABLES } from './command-line.ts';
import { publishedFiles } from './report/pages.ts';
import { joinParts, type Results } from './report/results.ts';

const root = join(import.meta.dirname, '..');
const paths = process.argv.length > 2 ? process.argv.slice(2) : [RESULTS_FILE];
const results = joinParts(paths.map((path) => JSON.parse(readFileSync(path, 'utf8')) as Results));
if (!results.isComplete || !TABLES.every((name) => name in results.tables))
  throw new RangeError(`expected a run of ${TABLES.join(', ')}, without --only and --stores`);

const files = publishedFiles(results, (path) => readFileSync(join(root, path), 'utf8'));
files['benchmarks/published.json'] = `${JSON.stringify(results, undefined, 2)}\n`;
for (const [path, content] of Object.entries(files)) {
  writeFileSync(join(root, path), content);
  console.log(`wrote ${path}`);
}
