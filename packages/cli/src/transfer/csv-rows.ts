/**
 * Entries as rows of CSV for a spreadsheet. Text that a spreadsheet would take for a formula has an apostrophe before
 * it, as spreadsheets show text, and the import removes it again.
 */
import { jsonEntry } from '../json-entry.ts';
import type { EntryEncoder } from './transfer-format.ts';
import type { TransferEntry } from './transfer-entry.ts';

/** Any number of apostrophes before a formula, so that those of the text itself are kept. */
const FORMULA = /^'*[=+\-@\t\r]/;
const YEAR_10000 = Date.UTC(10_000, 0);
const NUMBER = /^[+-]?\d+(?:\.\d+)?$/;

export const csvEncoder: EntryEncoder = {
  // Without the byte-order mark, Excel takes the text for another encoding.
  start: '\uFEFFkey,value,encoding,expiresAt\r\n',
  encode: ({ key, value, expiresAt }: TransferEntry) => {
    const entry = jsonEntry(key, value, 'utf8');
    const expiry = expiresAt === undefined ? '' : dateOf(expiresAt);
    return `${cellOf(entry.key)},${cellOf(entry.value ?? '')},${entry.encoding},${expiry}\r\n`;
  },
};

/** The text that {@link csvEncoder} has put into a cell. */
export function textOfCell(cell: string): string {
  return cell.startsWith("'") && FORMULA.test(cell) ? cell.slice(1) : cell;
}

/** A date, which spreadsheets do not round; milliseconds behind the year 9999, for which they have none. */
function dateOf(milliseconds: number): string {
  return milliseconds < YEAR_10000 ? new Date(milliseconds).toISOString() : String(milliseconds);
}

function cellOf(text: string): string {
  const shown = FORMULA.test(text) && !NUMBER.test(text) ? `'${text}` : text;
  return /[",\r\n]|^\s|\s$/.test(shown) ? `"${shown.replaceAll('"', '""')}"` : shown;
}
