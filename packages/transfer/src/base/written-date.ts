/**
 * Parses dates as people, databases and spreadsheets write them, by converting each to the form `2027-01-31`.
 */
import { EntryFault } from './entry-fault.ts';

/** Three parts, of which one may be a word, and what follows a blank or a T. */
const DATE = /^([a-z]+|\d+)(?:\. |[-/. ])([a-z]+|\d+)(?:[.,] |[-/. ])(\d+)(?:[T ](.+))?$/i;
const TIME = /^(\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(?:(Z|UTC|GMT)|([+-]\d\d):?(\d\d)?)?$/i;
const MIDNIGHT = /^00:00(?::00(?:\.0+)?)?$/;
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];

const ISO = /^(\d{4}-\d\d-\d\d)(?:T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d))?$/;

/**
 * Milliseconds since the epoch; `undefined` if `text` is not a date. Throws {@link EntryFault} for one that
 * can be read in two ways.
 */
export function momentOf(text: string): number | undefined {
  if (/^\d{12,15}$/.test(text)) return Number(text);
  const [iso = '', day = ''] = ISO.exec(isoDate(text)) ?? [];
  const milliseconds = Date.parse(iso);
  // `Date.parse` takes February 30 for March 2.
  return milliseconds >= 0 && new Date(day).toISOString().startsWith(day) ? milliseconds : undefined;
}

/** The date in ISO form; text that is not a date is returned unchanged. */
function isoDate(text: string): string {
  const [, first, second, third, time] = DATE.exec(text.trim()) ?? [];
  if (first === undefined || second === undefined || third === undefined) return text;
  const parts = first.length === 4 ? [third, second, first] : dayFirst(first, second, text).concat(third);
  const [day = '', month = '', year = ''] = parts;
  const number = /^\d+$/.test(month) ? month : String(MONTHS.indexOf(month.slice(0, 3).toLowerCase()) + 1);
  return `${year}-${number.padStart(2, '0')}-${day.padStart(2, '0')}${time === undefined ? '' : isoTime(time)}`;
}

function dayFirst(first: string, second: string, text: string): string[] {
  const isDayFirst = /[a-z]/i.test(second) || /^\d+\./.test(text) || Number(first) > 12 || first === second;
  if (isDayFirst) return [first, second];
  if (/[a-z]/i.test(first) || Number(second) > 12) return [second, first];
  throw new EntryFault('the order of day and month is ambiguous', 'write dates as 2027-01-31');
}

function isoTime(time: string): string {
  // Databases write a date without a time as midnight.
  if (MIDNIGHT.test(time)) return '';
  const [, clock, utc, hours, minutes = '00'] = TIME.exec(time) ?? [];
  if (clock === undefined) return `T${time}`;
  if (utc === undefined && hours === undefined) {
    throw new EntryFault('the time has no time zone', 'write times as 2027-01-31T12:00:00Z');
  }
  return `T${clock}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`;
}
