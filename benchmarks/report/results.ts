/** What a run leaves behind: its figures as JSON, and the report that is made of them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { page, type Results } from './page.ts';
import { picture } from './picture.ts';
import { header, line } from '../table.ts';

/**
 * Writes `results.json`, `report.html`, the table as `measured.md` and a picture for each drawing into `directory`; returns the
 * path of the report.
 */
export function writeReport(directory: string, results: Results): string {
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'results.json'), `${JSON.stringify(results, undefined, 2)}\n`);
  writeFileSync(join(directory, 'measured.md'), tablePage(results));
  for (const { drawn } of results.rows) {
    if (drawn !== undefined) writeFileSync(join(directory, `${fileName(drawn.title)}.svg`), picture(drawn));
  }
  const path = join(directory, 'report.html');
  writeFileSync(path, page(results));
  return path;
}

/** The page `benchmarks/measured.md`. */
function tablePage({ machine, date, keys, rounds, rows }: Results): string {
  return `# Measured

Written by \`npx -y pnpm@12 bench\`; [docs/benchmarks.md](../docs/benchmarks.md) says how each question is asked.

${machine}; ${date}; ${keys} keys, ${rounds} ${rounds === 1 ? 'round' : 'rounds'}.

${header()}
${rows.map((row) => `${line(row)}\n`).join('')}`;
}

function fileName(title: string): string {
  return title
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-|-$/g, '');
}
