/** The rates of a table as SVG: a panel of bars for each row, in colours for light and dark pages. */
import { amount } from './markdown.ts';
import type { Row } from './results.ts';

const COLUMNS = 2;
const PANEL_WIDTH = 380;
const NAME_WIDTH = 90;
const BAR_WIDTH_MAX = 200;
const LINE_HEIGHT = 19;

const STYLE = `
text { font: 12px system-ui, sans-serif; fill: #59636e } .title { font-weight: 600; fill: #1f2328 }
rect { fill: #afb8c1 } .ours { fill: #0969da }
@media (prefers-color-scheme: dark) {
  text { fill: #9198a1 } .title { fill: #e6edf3 } rect { fill: #656c76 } .ours { fill: #4493f8 }
}`;

export function chartOf(title: string, rows: readonly Row[]): string {
  const panelHeight = (Object.keys(rows[0]!.figures).length + 1.7) * LINE_HEIGHT;
  const panels = rows.map((row, index) => {
    const left = (index % COLUMNS) * PANEL_WIDTH;
    const top = Math.round(2 * LINE_HEIGHT + Math.floor(index / COLUMNS) * panelHeight);
    return `<g transform="translate(${left} ${top})">\n${panelOf(row)}\n</g>`;
  });
  const height = Math.round(LINE_HEIGHT + Math.ceil(rows.length / COLUMNS) * panelHeight);
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${COLUMNS * PANEL_WIDTH}" height="${height}">
<style>${STYLE}</style>
<text y="12">${title}</text>
${panels.join('\n')}
</svg>
`;
}

function panelOf({ title, figures, unit }: Row): string {
  const highest = Math.max(...Object.values(figures));
  const bars = Object.entries(figures).map(([name, figure], index) => {
    const y = (index + 1) * LINE_HEIGHT;
    const width = Math.ceil((figure / highest) * BAR_WIDTH_MAX);
    return (
      `<text y="${y}">${name}</text>` +
      `<rect${name.startsWith('htkv') ? ' class="ours"' : ''} x="${NAME_WIDTH}" y="${y - 11}" width="${width}" height="14" rx="2"/>` +
      `<text x="${NAME_WIDTH + width + 6}" y="${y}">${amount(figure, unit)}</text>`
    );
  });
  return [`<text class="title">${title}</text>`, ...bars].join('\n');
}
