/**
 * Splits CSV into rows and cells. Only a quote at the start of a cell opens a quoted one (RFC 4180); anywhere
 * else it is text, such as an inch mark. Rows may end in CRLF, LF or CR, mixed in one file.
 */

export interface Dialect {
  readonly separator: string;
  /** Whether blanks after a separator are padding. */
  readonly hasBlanks: boolean;
}

export interface Rows {
  readonly rows: readonly (readonly string[])[];
  /** The offset at which these rows end. */
  readonly end: number;
  /** Whether the next row has a quote that is not closed, or text after one. */
  readonly isMalformed: boolean;
  /** Whether the text has more than `cellsMax` cells. */
  readonly isTooLong?: true;
}

/**
 * The start of a formula, after any number of apostrophes, so that a string's own apostrophes survive a round
 * trip.
 */
const FORMULA = /^'*[=+\-@\t\r]/;
const NUMBER = /^[+-]?\d+(?:\.\d+)?$/;
/** Some readers trim blanks before an equals sign, or accept the full-width signs. A number between two equal separators is no formula. */
const INNER_FORMULA =
  /([;\t\r\n])(?![+-]\d+(?:\.\d+)?(?:\1|[\r\n]))(?:"*[+\-@＋－＠]|[ "]*[=＝])|^(?: +=| *[＝＋－＠])/;

/** The complete rows of `text`. With `isPart`, more text follows, so the last row is complete only with its line end. */
export function rowsOf(
  text: string,
  { separator, hasBlanks }: Dialect,
  isPart: boolean,
  cellsMax: number = Infinity,
): Rows {
  const cellEnd = new RegExp(`[${separator}\\r\\n]|$`, 'g');
  const rows: string[][] = [];
  let cells: string[] = [];
  let end = 0;
  let count = 0;
  for (let offset = 0; offset < text.length || cells.length > 0;) {
    count += 1;
    if (count > cellsMax) return { rows, end, isMalformed: false, isTooLong: true };
    if (hasBlanks && cells.length > 0) while (text[offset] === ' ') offset += 1;
    const isQuoted = text[offset] === '"';
    const quote = isQuoted ? closingQuote(text, offset + 1) : offset;
    if (quote === -1) return { rows, end, isMalformed: !isPart };
    cellEnd.lastIndex = quote;
    const stop = cellEnd.exec(text)!.index;
    // A carriage return may be the first half of a line end.
    if (isPart && stop >= text.length - Number(text[stop] === '\r')) break;
    if (isQuoted && text.slice(quote + 1, stop).trim() !== '') return { rows, end, isMalformed: true };
    cells.push(isQuoted ? text.slice(offset + 1, quote).replaceAll('""', '"') : text.slice(offset, stop));
    offset = stop + (text.startsWith('\r\n', stop) ? 2 : 1);
    if (text[stop] === separator) continue;
    rows.push(cells);
    cells = [];
    end = offset;
  }
  return { rows, end, isMalformed: false };
}

/** The cell for a string, with an apostrophe before what a spreadsheet would take for a formula. */
export function cellOf(text: string): string {
  return NUMBER.test(text) ? text : firstCellOf(text);
}

/** The same for the start of a row. A reader with another separator takes the rest of the row for a part of it, so a sign begins a formula. */
export function firstCellOf(text: string): string {
  const shown = FORMULA.test(text) ? `'${text}` : text;
  return /[",;\t\r\n]|^\s|\s$/.test(shown) ? `"${shown.replaceAll('"', '""')}"` : shown;
}

/**
 * Whether {@link cellOf} cannot keep the text from becoming a formula. A reader that splits at semicolons or tabs ignores the quotes of
 * a cell in the middle of a row, so it starts a cell after each of those characters, and a row after each line break.
 */
export function hasInnerFormula(text: string): boolean {
  return INNER_FORMULA.test(text);
}

/** The text that {@link cellOf} has put into a cell. */
export function textOfCell(cell: string): string {
  return cell.startsWith("'") && FORMULA.test(cell) ? cell.slice(1) : cell;
}

/** The offset of the first quote from `start` on that is not doubled; -1 if there is none. */
function closingQuote(text: string, start: number): number {
  let quote = text.indexOf('"', start);
  while (quote !== -1 && text[quote + 1] === '"') quote = text.indexOf('"', quote + 2);
  return quote;
}
