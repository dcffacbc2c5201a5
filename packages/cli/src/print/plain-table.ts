/**
 * A table on a terminal, and plain columns elsewhere, which `awk` can read. The library that draws the table is only
 * loaded when needed.
 */
import type { Style } from '../terminal/colours.ts';

export interface TableColumn {
  readonly title: string;
  readonly align: 'left' | 'right';
}

/** The table with its line end. Cells must be printable text. */
export async function tableOf(
  columns: readonly TableColumn[],
  rows: readonly (readonly string[])[],
  style: Style,
): Promise<string> {
  const { default: Table } = await import('cli-table3');
  const table = new Table({
    head: columns.map(({ title }) => style.heading(title)),
    colAligns: columns.map(({ align }) => align),
    style: { head: [], border: [] },
  });
  for (const row of rows) table.push([...row]);
  return `${table.toString()}\n`;
}

/** Pairs of a name and a value, one per line, with the values aligned. */
export function factsOf(facts: readonly (readonly [name: string, value: string])[], style: Style): string {
  const width = Math.max(0, ...facts.map(([name]) => name.length));
  return facts.map(([name, value]) => `${style.dim(name.padEnd(width))}  ${value}\n`).join('');
}

/** A number with separators between thousands, the same in every locale. */
export function grouped(value: number): string {
  return value.toLocaleString('en-GB');
}

/** A size in the most readable unit. */
export function readableBytes(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let unit = 0;
  let amount = bytes;
  while (amount >= 1024 && unit < units.length - 1) {
    amount /= 1024;
    unit += 1;
  }
  return unit === 0 ? `${bytes} B` : `${amount.toFixed(1)} ${units[unit]}`;
}

/** A time as an ISO 8601 date. */
export function readableTime(milliseconds: number): string {
  const date = new Date(milliseconds);
  return Number.isNaN(date.getTime()) ? String(milliseconds) : date.toISOString();
}
