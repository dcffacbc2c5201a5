/** What the repository shows of a run: the charts, and the passages of pages between `<!-- measured: NAME -->` and `<!-- end -->`. */
import { chartOf } from './chart.ts';
import { amount, lossesOf, sizeOf, tableOf, times } from './markdown.ts';
import { geometricMean, ratioOf, type Results, type Table } from './results.ts';

const PAGES = ['README.md', 'docs/reference/benchmarks.md', 'docs/operate/sizing.md'];
const PASSAGE = /(?<=<!-- measured: (\w+) -->\n)[^]*?(?=<!-- end -->)/g;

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
  const table = results.tables[name]!;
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
  const { applications, large, bytes } = tables;
  const keys = (table: Table): string => table.keys.toLocaleString('en');
  const durable = (title: string): string =>
    amount(bytes!.rows.find((row) => row.title.endsWith(title))!.figures['htkv']!, '/s');
  return [
    `**Speed.** With ${keys(applications!)} text keys and JSON values, ${times(geometricMean(applications!)!)} the best of lmdb, classic-level and SQLite:`,
    `the geometric mean of a load, YCSB A to F and a queue (${machine}).`,
    `Durable puts run at ${durable('one at a time')} one at a time, and at ${durable('in flight')} with 1,000 in flight.\n`,
    `* **${keys(applications!)} keys.** ${lossesOf(applications!)}`,
    `* **${keys(large!)} keys.** ${lossesOf(large!)}`,
    `* **Byte keys, and durable puts.** ${lossesOf(bytes!)}`,
  ].join('\n');
}
