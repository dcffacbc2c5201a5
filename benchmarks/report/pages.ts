/** What the repository shows of a run: the charts, and the passages of pages between `<!-- measured: NAME -->` and `<!-- end -->`. */
import { TABLES } from '../command-line.ts';
import { chartOf } from './chart.ts';
import { lossesOf, sizeOf, tableOf, times } from './markdown.ts';
import { geometricMean, peersOf, ratioOf, type Results, type Row, type Table } from './results.ts';

const PAGES = ['README.md', 'docs/reference/benchmarks.md', 'docs/operate/sizing.md'];
const PASSAGE = /(?<=<!-- measured: (\w+) -->\n)[^]*?(?=<!-- end -->)/g;

/** The rows of the README, with default settings: what the store does best, and what it does worst. */
const SUMMARY: readonly (readonly [table: string, title: string, label: string])[] = [
  ['applications', 'load', 'load'],
  ['applications', 'C: only gets', 'gets'],
  ['applications', 'A: 50 % updates', 'half gets, half updates'],
  ['bytes', 'durable puts, 1,000 in flight', 'durable puts, 1,000 in flight'],
  ['bytes', 'durable puts, one at a time', 'durable puts, one at a time'],
  ['large', 'gets of a hot 8 % (109 MB)', 'hot gets beyond the memory budget'],
  ['limited', 'sustained overwrites', 'overwrites, 512 MiB for each store'],
  ['large', 'uniform gets', 'uniform gets beyond the memory budget'],
  ['large', 'scans of 50', 'scans beyond the memory budget'],
  ['applications', 'opening after the load', 'opening'],
];

/** The text of each file, by its path in the repository. `read` returns the present text of a page. */
export function publishedFiles(results: Results, read: (path: string) => string): Record<string, string> {
  const { applications, large } = results.tables;
  const chart = (table: Table, rows: Table['rows']): string =>
    chartOf(`Operations a second; ${sizeOf(table)}`, rows);
  const fill = (page: string): string =>
    page.replaceAll(PASSAGE, (_, name: string) => `\n${passageOf(name, results)}\n\n`);
  return {
    ...Object.fromEntries(PAGES.map((path) => [path, fill(read(path))])),
    'docs/images/applications.svg': chart(
      applications!,
      applications!.rows.filter((row) => row.isInMean === true),
    ),
    'docs/images/large.svg': chart(
      large!,
      large!.rows.filter((row) => row.unit === '/s'),
    ),
  };
}

function passageOf(name: string, results: Results): string {
  if (name === 'summary') return summaryOf(results);
  if (name === 'budget') return gainOf(results.tables['large']!);
  if (name === 'run') {
    const versions = Object.entries(results.versions).map((peer) => peer.join(' '));
    return `${results.machine}; ${results.date}. Peers: ${versions.join(', ')}.`;
  }
  const table = results.tables[name];
  if (table === undefined) {
    if (!TABLES.includes(name)) throw new RangeError(`there is no table named ${name}`);
    return 'The published run does not include this table.';
  }
  // These have no peer.
  const losses = name === 'threads' || name === 'backup' ? '' : `\n\n${lossesOf(table)}`;
  return `${sizeOf(table)}:\n\n${tableOf(table)}${losses}`;
}

/** How much faster each workload is with a budget that holds the log. */
function gainOf({ rows }: Table): string {
  const gains = rows
    .filter((row) => row.unit === '/s')
    .map((row) => `| ${row.title} | ${times(ratioOf(row, 'htkv+2GiB', 'htkv'))} |`);
  return ['| | with 2 GiB, to the default |', '|---|--:|', ...gains].join('\n');
}

function summaryOf({ machine, tables }: Results): string {
  const rows = SUMMARY.map(([name, title, label]): Row => {
    const row = tables[name]?.rows.find((each) => each.title === title);
    if (row === undefined) throw new RangeError(`expected a row "${title}" in the table ${name}`);
    const figures = ['htkv', ...peersOf(row)].map((store) => [store, row.figures[store]!] as const);
    const keys = tables[name]!.keys.toLocaleString('en');
    return { title: `${label} (${keys} keys)`, unit: row.unit, figures: Object.fromEntries(figures) };
  });
  const mean = times(geometricMean(tables['applications']!)!);
  return [
    tableOf({ rows }),
    '',
    `A ratio above 1 is a win. Over a load, YCSB A to F and a queue, the geometric mean is ${mean} the best peer of each.`,
    `Measured on ${machine}.`,
  ].join('\n');
}
