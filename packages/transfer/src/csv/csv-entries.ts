/**
 * Entries in rows of CSV, with any separator. The first row that names the columns of key and value is the header; what is
 * above it, such as a title, is left out and counted. A row there that looks like an entry is a loss.
 */
import { VALUE_BYTES_MAX } from '@htkv/store';

import { rowsOf, textOfCell, type Dialect } from './csv-cells.ts';
import { EntryFault, MalformedFile, malformedInput } from '../base/entry-fault.ts';
import { HeapLimits, tooLarge } from '../base/heap-limits.ts';
import { located, type EntryParser } from '../parser/entry-parser.ts';
import type { ImportNotes, OptionNames } from '../base/import-notes.ts';
import { missingFault, RecordEntries, type RecordOptions } from '../parser/record-entries.ts';
import type { Members, TransferEntry } from '../base/transfer-entry.ts';

interface Header extends Dialect {
  /** The column titles as the file has them, trimmed. */
  readonly titles: readonly string[];
  /** The titles, with those of key, value and the attributes of an entry in their usual spelling. */
  readonly names: readonly string[];
  /** The number of rows up to and including the header. */
  readonly rows: number;
}

const SEPARATORS = [',', ';', '\t', '|'];
const HEADER_ROWS_MAX = 20;
/** The member names of an entry, by column title in lower case and without separators between words. */
const NAMES: ReadonlyMap<string, string> = new Map(
  ['key', 'value', 'encoding', 'version', 'timestamp', 'expiresAt', 'endOfExport'].map((name) => [
    name.toLowerCase(),
    name,
  ]),
);
/** A cell of an empty row, or the end of a block of code from which the text was copied. */
const NOTHING = /^\s*(?:`{3})?\s*$/;
/** The length of `\u0001`. */
const ESCAPE_CHARACTERS = 6;
const DIGITS = /^\d{1,16}$/;

/** The header of a file that begins with `text`. */
export function findHeader(text: string, options: RecordOptions): Header | undefined {
  const key = options.key ?? 'key';
  const withValue = headerWith(text, [key, options.value ?? 'value']);
  return withValue ?? (options.value === undefined ? headerWith(text, [key]) : undefined);
}

/** Explains why {@link findHeader} found nothing, if a row names the key column or the value column. */
export function incompleteHeader(
  text: string,
  options: RecordOptions,
  names: OptionNames,
): Error | undefined {
  for (const [present, missing] of [
    ['key', 'value'],
    ['value', 'key'],
  ] as const) {
    const header = headerWith(text, [options[present] ?? present], 1);
    if (header !== undefined) return missingFault(missing, 'column', options, names).at(`row ${header.rows}`);
  }
  return undefined;
}

/** The error for a table that names neither column. */
export function withoutHeader({ key = 'key' }: RecordOptions, names: OptionNames): Error {
  return new MalformedFile(
    `no CSV header with a column "${key}" in the first ${HEADER_ROWS_MAX} rows; add a header separated by ` +
      `commas, semicolons, tabs or |, or use ${names.key} to name the column that contains the key`,
  );
}

export class CsvEntries implements EntryParser {
  readonly #options: RecordOptions;
  readonly #notes: ImportNotes;
  readonly #records: RecordEntries;
  readonly #decoder = new TextDecoder('utf-8', { fatal: true });
  readonly #limits: HeapLimits;
  #header: Header | undefined;
  #text = '';
  #weight = new TextWeight();
  /** Whether a row may have ended since the last attempt. The first attempt finds the header. */
  #hasLineEnd = true;
  #retryAtLength = 1;
  #row = 0;

  constructor(options: RecordOptions, notes: ImportNotes) {
    this.#options = options;
    this.#notes = notes;
    this.#limits = options.limits ?? new HeapLimits();
    this.#records = new RecordEntries(options, notes, 'column');
  }

  push(chunk: Uint8Array, entries: TransferEntry[]): void {
    const piece = this.#decoded(chunk);
    this.#text += piece;
    this.#weight.add(piece);
    this.#hasLineEnd ||= /[\r\n]/.test(piece);
    const isDue = this.#hasLineEnd && this.#text.length >= this.#retryAtLength;
    if (!isDue && this.#weight.fits(this.#limits) && this.#text.length <= 2 * VALUE_BYTES_MAX) return;
    this.#parse(entries, true);
    this.#hasLineEnd = this.#text.endsWith('\r');
    if (!this.#weight.fits(this.#limits))
      throw tooLarge('the row', 'check for a missing closing quote').at(`row ${this.#row + 1}`);
    // A long value is not parsed again with each chunk.
    this.#retryAtLength = this.#text.length + Math.min(this.#text.length, this.#limits.valuesMax / 2);
    if (this.#text.length > 2 * VALUE_BYTES_MAX)
      throw malformedInput(`row ${this.#row + 1}`, 'the row is too long; check for a missing closing quote');
  }

  end(entries: TransferEntry[]): void {
    this.#text += this.#decoded();
    // The last row may be cut anywhere and still be valid, so it is held back from a truncated export.
    this.#parse(entries, true);
    const hasLineEnd = /^$|\r$/.test(this.#text);
    const last: TransferEntry[] = [];
    this.#parse(last, false);
    this.#notes.requireWholeExports();
    entries.push(...last);
    if (this.#row !== this.#header?.rows) return;
    const advice = this.#notes.optionNames.lineBreakAdvice;
    if (!hasLineEnd) this.#notes.addEmpty(advice);
    this.#notes.readAs(`CSV with a header but no rows${advice === undefined ? '' : `; ${advice}`}`);
  }

  #decoded(chunk?: Uint8Array): string {
    try {
      return chunk === undefined ? this.#decoder.decode() : this.#decoder.decode(chunk, { stream: true });
    } catch {
      throw malformedInput(
        `row ${this.#row + 1} or later`,
        `invalid UTF-8; specify the file's encoding with ${this.#notes.optionNames.charset}`,
      );
    }
  }

  #parse(entries: TransferEntry[], isPart: boolean): void {
    const header = (this.#header ??= findHeader(this.#text, this.#options));
    if (header === undefined) {
      const names = this.#notes.optionNames;
      throw incompleteHeader(this.#text, this.#options, names) ?? withoutHeader(this.#options, names);
    }
    const { rows, end, isMalformed, isTooLong } = rowsOf(this.#text, header, isPart, this.#limits.valuesMax);
    if (isTooLong === true)
      throw malformedInput(`row ${this.#row + 1} or later`, 'too many cells; remove unused columns');
    const location = (): string => `row ${this.#row}`;
    for (const cells of rows) {
      this.#row += 1;
      if (this.#row === header.rows && header.names.includes('endOfExport')) this.#notes.countExport(false);
      if (this.#row === header.rows || (cells.length === 1 && cells[0]!.trim() === '')) continue;
      if (this.#row < header.rows) this.#skipAbove(cells, header);
      else if (cells.every((cell) => NOTHING.test(cell))) this.#notes.add('rows without content skipped');
      else entries.push(located(location, () => this.#entryOf(cells, header)));
    }
    if (isMalformed) {
      throw malformedInput(
        `row ${this.#row + 1}`,
        'unbalanced quote; close each quoted cell, and double any quotes inside it',
      );
    }
    if (end === 0) return;
    this.#text = this.#text.slice(end);
    this.#weight = new TextWeight();
    this.#weight.add(this.#text);
  }

  #skipAbove(cells: readonly string[], header: Header): void {
    const what = 'rows above the header skipped';
    if (isTitle(cells, header, this.#options)) return this.#notes.add(what);
    this.#notes.addLoss(
      what,
      `row ${this.#row} looks like an entry, but is above the header in row ${header.rows}; put the header first`,
    );
  }

  #entryOf(cells: readonly string[], { titles, names }: Header): TransferEntry {
    if (cells.slice(names.length).some((cell) => cell !== '')) {
      throw new EntryFault(
        'the row has more cells than the header',
        'quote cells that contain the separator',
      );
    }
    const members = membersOf(names, cells);
    // Only `export` fills this column, and writes apostrophes before formulas.
    const isOwn = (members['encoding'] ?? '') !== '';
    const entry = this.#records.entryOf({
      members: typed(members, isOwn, this.#options),
      whole: () => JSON.stringify(membersOf(titles, cells)),
      jsonOf: () => undefined,
      missingCells: names.slice(cells.length),
    });
    if (entry.key.length === 0 && !isOwn) throw new EntryFault('the key cell is empty');
    return entry;
  }
}

/** Estimates, as input arrives, how much heap parsing it will need. */
class TextWeight {
  #characters = 0;
  #isWide = false;
  /** Quotes and control characters, each of which is replaced on its own, or escaped in a record's JSON. */
  #escapes = 0;

  add(piece: string): void {
    this.#characters += piece.length;
    for (let index = 0; index < piece.length; index += 1) {
      const code = piece.charCodeAt(index);
      if (code > 0xff) this.#isWide = true;
      else if (code < 0x20 || code === 0x22) this.#escapes += 1;
    }
  }

  fits(limits: HeapLimits): boolean {
    return limits.fits((this.#characters + ESCAPE_CHARACTERS * this.#escapes) * (this.#isWide ? 2 : 1));
  }
}

/** Whether a row above the header lacks a key or anything beside it, or reads as a comment, a label or a sentence. */
function isTitle(
  cells: readonly string[],
  { names, separator }: Header,
  { key = 'key' }: RecordOptions,
): boolean {
  const filled = cells.filter((cell) => cell.trim() !== '');
  if (filled.length < 2 || (cells[names.indexOf(key)] ?? '').trim() === '') return true;
  const isSentence = separator === ',' && cells.slice(1).every((cell) => /^(?: |$)/.test(cell));
  return isSentence || /^#|:$/.test(filled[0]!.trim());
}

function headerWith(text: string, wanted: readonly string[], columnsMin = 2): Header | undefined {
  for (const separator of SEPARATORS) {
    const rows = rowsOf(text, { separator, hasBlanks: true }, false).rows.slice(0, HEADER_ROWS_MAX);
    const index = rows.findIndex((row) => {
      const names = new Set(row.map((cell) => cell.trim().toLowerCase()));
      return row.length >= columnsMin && wanted.every((name) => names.has(name.toLowerCase()));
    });
    if (index === -1) continue;
    const padded = rowsOf(text, { separator, hasBlanks: false }, false).rows[index] ?? [];
    const hasBlanks = padded.slice(1).every((cell) => cell.startsWith(' '));
    const titles = rows[index]!.map((cell) => cell.trim());
    const names = titles.map(
      (title) =>
        wanted.find((name) => name.toLowerCase() === title.toLowerCase()) ??
        NAMES.get(title.toLowerCase().replaceAll(/[\s_-]/g, '')) ??
        title,
    );
    return { separator, hasBlanks, titles: distinct(titles), names: distinct(names), rows: index + 1 };
  }
  return undefined;
}

/**
 * Makes column names unique: of columns with one name the last keeps it; the others, and unnamed ones, get
 * their number.
 */
function distinct(names: readonly string[]): string[] {
  const last = new Map(names.map((name, index) => [name, index]));
  return names.map((name, index) =>
    name !== '' && last.get(name) === index ? name : `${name}#${index + 1}`,
  );
}

/** The cells by column name, without the empty cells of unnamed columns, which spreadsheets add. */
function membersOf(names: readonly string[], cells: readonly string[]): Readonly<Record<string, string>> {
  const pairs = cells.slice(0, names.length).map((cell, index) => [names[index]!, cell] as const);
  return Object.fromEntries(pairs.filter(([name, cell]) => cell !== '' || !/^#\d+$/.test(name)));
}

/** Converts the text of cells to the types that the members of an entry have. */
function typed(cells: Readonly<Record<string, string>>, isOwn: boolean, options: RecordOptions): Members {
  const members: Record<string, unknown> = { ...cells };
  for (const name of ['version', 'timestamp', 'expiresAt']) {
    const text = cells[name]?.trim();
    if (text === undefined || name === options.key || name === options.value) continue;
    members[name] = text === '' ? undefined : DIGITS.test(text) ? Number(text) : text;
  }
  // A spreadsheet may have formatted the number, which then only marks the end.
  const end = cells['endOfExport']?.trim();
  if (end !== undefined) members['endOfExport'] = end === '' ? undefined : DIGITS.test(end) ? Number(end) : 0;
  if (!isOwn) return 'encoding' in cells ? { ...members, encoding: undefined } : members;
  for (const name of ['key', 'value']) if (name in cells) members[name] = textOfCell(cells[name]!);
  return members;
}
