/**
 * Makes a run the published one: `node publish.ts [FILE]`, by default the results file of the last run. It is copied to
 * `published.json`, and the pages and charts are rewritten from it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { RESULTS_FILE, TABLES } from './command-line.ts';
import { publishedFiles } from './report/pages.ts';
import type { Results } from './report/results.ts';

const root = join(import.meta.dirname, '..');
const text = readFileSync(process.argv[2] ?? RESULTS_FILE, 'utf8');
const results = JSON.parse(text) as Results;
if (!results.isComplete)
  throw new RangeError(`expected a run of ${TABLES.join(', ')}, without --only and --stores`);

const files = publishedFiles(results, (path) => readFileSync(join(root, path), 'utf8'));
for (const [path, content] of Object.entries({ ...files, 'benchmarks/published.json': text })) {
  writeFileSync(join(root, path), content);
  console.log(`wrote ${path}`);
}
