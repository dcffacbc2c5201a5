/** Prints records as a table on a terminal, as tab-separated lines elsewhere, or as JSON lines. */
import type { CommandContext, JsonOption } from '../context/command-context.ts';
import { withoutControls } from '../terminal/printable.ts';
import { tableOf, type TableColumn } from './plain-table.ts';

export interface RowColumn<Row> extends TableColumn {
  readonly of: (row: Row) => string | number;
}

export async function printRows<Row extends object>(
  { stdout, style }: CommandContext,
  { json }: JsonOption,
  columns: readonly RowColumn<Row>[],
  rows: readonly Row[],
): Promise<void> {
  if (json === true) for (const row of rows) await stdout.writeJson(row);
  if (json === true || rows.length === 0) return;
  const cells = rows.map((row) => columns.map(({ of }) => withoutControls(String(of(row)))));
  if (stdout.isTerminal) await stdout.write(await tableOf(columns, cells, style));
  else
    for (const line of [columns.map(({ title }) => title), ...cells])
      await stdout.write(`${line.join('\t')}\n`);
}
