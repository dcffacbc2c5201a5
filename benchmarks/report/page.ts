/** The report as one HTML file that opens from disk: pictures first, then the table with all figures. */
import { rounded, verdict, wanted, type Row } from '../table.ts';
import { picture } from './picture.ts';

export interface Results {
  /** Processor, cores, Node and file system. */
  readonly machine: string;
  /** Day of the run, as `2026-01-31`. */
  readonly date: string;
  readonly keys: number;
  readonly rounds: number;
  readonly rows: readonly Row[];
}

const STYLE = `
:root { color-scheme: light dark; --edge: #d1d9e0; --quiet: #59636e; }
@media (prefers-color-scheme: dark) { :root { --edge: #3d444d; --quiet: #9198a1; } }
body { font: 15px/1.5 system-ui, sans-serif; max-width: 1180px; margin: 2rem auto; padding: 0 1rem; }
h1 { font-size: 1.6rem; margin: 0; }
h2 { font-size: 1.2rem; margin: 2.5rem 0 1rem; }
p { color: var(--quiet); margin: 0.3rem 0; }
.pictures { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 500px), 1fr)); gap: 2rem; align-items: start; }
.pictures svg { width: 100%; height: auto; }
.scroll { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; }
th, td { text-align: left; padding: 0.35rem 0.8rem 0.35rem 0; border-bottom: 1px solid var(--edge); vertical-align: top; }
td.number { text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums; }
`;

export function page({ machine, date, keys, rounds, rows }: Results): string {
  const pictures = rows.flatMap(({ drawn }) => (drawn === undefined ? [] : [picture(drawn)]));
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Hightower KV, measured</title>
<style>${STYLE}</style>
<h1>Hightower KV, measured</h1>
<p>${text(machine)}. ${date}.</p>
<p>${keys.toLocaleString('en')} keys, ${rounds === 1 ? 'one round' : `medians of ${rounds} rounds`} in which all stores took turns. Compare ratios of one run only.</p>
<h2>Pictures</h2>
<div class="pictures">
${pictures.join('\n')}
</div>
<h2>All figures</h2>
<div class="scroll"><table>
<tr><th>question<th>htkv<th>against<th>figure<th>target<th>
${rows.map(tableRow).join('\n')}
</table></div>
</html>
`;
}

function tableRow({ question, ours, against, figure, unit, target }: Row): string {
  const cells = [`<td>${text(question)}`, `<td class="number">${text(ours)}`, `<td>${text(against)}`];
  const figures = [`${rounded(figure)} ${unit}`, wanted(target, unit), verdict(figure, target)];
  return `<tr>${[...cells, ...figures.map((each) => `<td class="number">${text(each)}`)].join('')}`;
}

function text(value: string): string {
  return value.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}
