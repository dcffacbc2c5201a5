/** Parses times and durations into milliseconds. */
import { InvalidArgumentError, Option } from 'commander';
import { TIME_OR_NEVER } from '@htkv/tiering/internal';

/** A date, or a date with a time and its zone. */
const DATE = /^\d{4}-\d{2}-\d{2}(T\d{2}:\d{2}(:\d{2})?(\.\d+)?(Z|[+-]\d{2}:\d{2}))?$/;
const INSTANT =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?) ?(?:Z|UTC|([+-]\d\d)(?::?(\d\d))?)$/i;
/** Milliseconds, as `--json` prints times; fewer digits are probably a mistake. */
const MILLISECONDS = /^\d{12,15}$/;

/**
 * Parses a date, a date with time, or milliseconds since the epoch. Throws an error that the parser reports as a
 * wrong command line.
 */
export function moment(text: string): number {
  const milliseconds = momentOf(text);
  if (milliseconds !== undefined) return milliseconds;
  throw new InvalidArgumentError(
    'Use a date (2027-01-01), a time with a zone (2027-01-01T12:00:00Z) or Unix time in milliseconds.',
  );
}

/** Parses a date, a date with time, or epoch milliseconds; `undefined` if `text` is none of them. */
export function momentOf(text: string): number | undefined {
  if (MILLISECONDS.test(text)) return Number(text);
  const milliseconds = DATE.test(text) && isDay(text.slice(0, 10)) ? Date.parse(text) : Number.NaN;
  return Number.isSafeInteger(milliseconds) && milliseconds >= 0 ? milliseconds : undefined;
}

/** As {@link momentOf}, but no date alone, whose zone would be a guess. It also takes the ways in which logs and `date` write such a time. */
export function instantOf(text: string): number | undefined {
  const trimmed = text.trim();
  const [, day, time, hours, minutes = '00'] = INSTANT.exec(trimmed) ?? [];
  if (day === undefined) return MILLISECONDS.test(trimmed) ? Number(trimmed) : undefined;
  return momentOf(`${day}T${time!.replace(',', '.')}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`);
}

/** Whether the date exists: `Date.parse` takes February 30 for March 2. */
function isDay(text: string): boolean {
  const start = Date.parse(text);
  return !Number.isNaN(start) && new Date(start).toISOString().startsWith(text);
}

/** Parses a duration such as `90s`, `15m`, `12h` or `7d` into milliseconds. Only 0 needs no unit. */
export function duration(text: string): number {
  const milliseconds = Number(TIME_OR_NEVER.parse(text));
  if (Number.isSafeInteger(milliseconds)) return milliseconds;
  throw new InvalidArgumentError('Use a duration with a unit, such as 500ms, 90s, 15m, 12h or 7d.');
}

/** Parses what {@link moment} does, and `90d` for 90 days from now. */
export function expiry(text: string): number {
  return /^\d+[a-z]+$/.test(text) ? Date.now() + duration(text) : moment(text);
}

/** The option for the time between two readings of a store that is watched. */
export function intervalOption(what: string): Option {
  return new Option('--interval <time>', `${what}, such as 500ms or 5s`)
    .argParser((text) => {
      const parsed = duration(text);
      if (parsed > 0) return parsed;
      throw new InvalidArgumentError('It must be at least 1ms.');
    })
    .default(2000, '2s');
}
