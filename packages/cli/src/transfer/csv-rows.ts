/**
 * Entries as rows of CSV for a spreadsheet. Text that a spreadsheet would take for a formula has an apostrophe before
 * it, as spreadsheets show text, and the import removes it again.
 */
import { cellOf, type TransferEntry } from '@htkv/client/internal';

import { jsonEntry } from '../print/json-entry.ts';
import type { EntryEncoder } from './transfer-format.ts';

const YEAR_10000 = Date.UTC(10_000, 0);

export const csvEncoder: EntryEncoder = {
  // Without the byte-order mark, Excel takes the text for another encoding.
  start: '\uFEFFkey,value,encoding,expiresAt\r\n',
  encode: ({ key, value, expiresAt }: TransferEntry) => {
    const entry = jsonEntry(key, value, 'utf8');
    const expiry = expiresAt === undefined ? '' : dateOf(expiresAt);
    return `${cellOf(entry.key)},${cellOf(entry.value ?? '')},${entry.encoding},${expiry}\r\n`;
  },
};

/** A date, which spreadsheets do not round; milliseconds after the year 9999, for which they have none. */
function dateOf(milliseconds: number): string {
  return milliseconds < YEAR_10000 ? new Date(milliseconds).toISOString() : String(milliseconds);
}
