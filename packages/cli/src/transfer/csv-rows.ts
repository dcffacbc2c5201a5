/**
 * Entries as rows of CSV for a spreadsheet. Text that a spreadsheet would take for a formula has an apostrophe before
 * it, as spreadsheets show text, and the import removes it again. An apostrophe added inside a string could not be
 * distinguished from the string's own, so an entry that would need one is written as base64.
 */
import { cellOf, firstCellOf, hasInnerFormula, type TransferEntry } from '@htkv/transfer/internal';

import { jsonEntry } from '../print/json-entry.ts';

const YEAR_10000 = Date.UTC(10_000, 0);

/** Without the byte-order mark, Excel takes the text for another encoding. */
const HEADER = '\uFEFFkey,value,encoding,expiresAt';

/** The column `endOfExport` announces a last row, so the header waits for the first entry, and lacks it if there is none. */
export class CsvEncoder {
  readonly lacksVersions = true;
  #hasRows = false;

  get end(): string {
    return this.#hasRows ? '' : `${HEADER}\r\n`;
  }

  encode(entry: TransferEntry): string {
    const header = this.#hasRows ? '' : `${HEADER},endOfExport\r\n`;
    // An only entry has no mark.
    const total = entry.endOfExport ?? (!this.#hasRows && 1);
    this.#hasRows = true;
    return `${header}${cellsOf(entry)},${total === false ? '' : total}\r\n`;
  }
}

function cellsOf({ key, value, expiresAt }: TransferEntry): string {
  const plain = jsonEntry(key, value, 'utf8');
  const isUnsafe = hasInnerFormula(plain.key) || hasInnerFormula(plain.value ?? '');
  const entry = isUnsafe ? jsonEntry(key, value, 'base64') : plain;
  const expiry = expiresAt === undefined ? '' : dateOf(expiresAt);
  return `${firstCellOf(entry.key)},${cellOf(entry.value ?? '')},${entry.encoding},${expiry}`;
}

/** A date, which spreadsheets do not round; milliseconds after the year 9999, for which they have none. */
function dateOf(milliseconds: number): string {
  return milliseconds < YEAR_10000 ? new Date(milliseconds).toISOString() : String(milliseconds);
}
