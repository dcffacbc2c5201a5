/** When a repeating job runs: checks a schedule, stores it in front of the job's data, and finds its occurrences. */
import { CodedError } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError, joinBytes } from '@htkv/state/internal';
import { checkKnownOptions, valueBytes, type BytesLike } from '@htkv/store';
import { checkInteger } from '@htkv/store/internal';
import type * as Croner from 'croner';

import { textOf } from './job-key.ts';

/** The schedule of a repeating job. */
export type Repeat =
  | {
      /** Milliseconds from one occurrence to the next, however long the runs take. */
      readonly everyMs: number;
      readonly cron?: undefined;
      readonly timeZone?: undefined;
    }
  | {
      /** A cron expression such as `'30 2 * * MON-FRI'`. With six fields, the first is the second. */
      readonly cron: string;
      /** An IANA time zone such as `'Europe/Berlin'`. Default: `'UTC'`. */
      readonly timeZone?: string | undefined;
      readonly everyMs?: undefined;
    };

/** Returns the first occurrence after `time`. `earlier` is any occurrence up to then, from which intervals count. */
export type NextOccurrence = (time: number, earlier: number) => number;

/** A hundred years. */
export const DELAY_MS_MAX: number = 100 * 365 * 86_400_000;
const CRON_LENGTH_MAX = 512;
const LINE_FEED = 0x0a;

/** Loaded on first use, so that other programs start no slower. */
let library: typeof Croner | undefined;

/** Returns a copy in the stored form. A cron expression is only checked by {@link loadSchedule}. */
export function checkSchedule(repeat: Repeat): Repeat {
  if (typeof repeat !== 'object' || repeat === null)
    throw new ArgumentTypeError('repeat must be an object: { everyMs } or { cron, timeZone }');
  checkKnownOptions(repeat, ['everyMs', 'cron', 'timeZone'], 'repeat');
  const { everyMs, cron, timeZone } = repeat;
  if ((everyMs === undefined) === (cron === undefined))
    throw new ArgumentTypeError('repeat requires either everyMs or cron');
  if (everyMs !== undefined) {
    if (timeZone !== undefined) throw new ArgumentTypeError('repeat.timeZone requires repeat.cron');
    checkInteger('repeat.everyMs', everyMs, 1, DELAY_MS_MAX);
    return { everyMs };
  }
  if (typeof cron !== 'string') throw new ArgumentTypeError('repeat.cron must be a string');
  // The library would take text with a colon for a single date.
  if (cron.length > CRON_LENGTH_MAX || !/^[\w\s*,/#+?@-]+$/.test(cron))
    throw invalidCron('it is empty, too long or has an invalid character');
  const fields = cron.trim().split(/\s+/);
  if (fields.length !== 5 && fields.length !== 6 && !fields[0]!.startsWith('@'))
    throw invalidCron('it must have five fields, or six with the second first');
  if (timeZone !== undefined) checkTimeZone(timeZone);
  return { cron: fields.join(' '), timeZone: timeZone ?? 'UTC' };
}

/** Rejects with a `RangeError` if a cron expression is invalid, or never matches. */
export async function loadSchedule({ everyMs, cron, timeZone }: Repeat): Promise<NextOccurrence> {
  if (everyMs !== undefined)
    return (time, earlier) => earlier + (Math.floor((time - earlier) / everyMs) + 1) * everyMs;
  const { Cron } = (library ??= await import('croner'));
  try {
    // Without a function, it starts no timer.
    const pattern = new Cron(cron, {
      timezone: timeZone ?? 'UTC',
      mode: '5-or-6-parts',
      fixedTimeRule: 'no-wildcard',
    });
    const next = (time: number): number => {
      const found = pattern.nextRun(new Date(time))?.getTime();
      if (found === undefined || found <= time) throw new RangeError('it matches no future date');
      return found;
    };
    next(Date.now());
    return next;
  } catch (error) {
    throw invalidCron((error as Error).message.replace(/^Cron\w*: /, '').replace(/\.$/, ''));
  }
}

/** The value of a repeating job's data key. `repeat` is from {@link checkSchedule}. */
export function withSchedule(repeat: Repeat, data: BytesLike): Uint8Array {
  return joinBytes(valueBytes(`${JSON.stringify(repeat)}\n`), valueBytes(data));
}

/** The first line of a value from {@link withSchedule}. Equal schedules have equal lines. */
export function scheduleLine(value: BytesLike): string {
  const bytes = valueBytes(value);
  return textOf(bytes.subarray(0, bytes.indexOf(LINE_FEED) + 1));
}

export function withoutSchedule(value: Uint8Array): Uint8Array {
  return value.subarray(value.indexOf(LINE_FEED) + 1);
}

/** Rejects with `STATE_RECORD_UNSUPPORTED` if this process cannot follow the schedule. */
export async function readSchedule(
  value: Uint8Array,
): Promise<{ readonly repeat: Repeat; readonly next: NextOccurrence }> {
  try {
    const repeat = checkSchedule(JSON.parse(scheduleLine(value)) as Repeat);
    return { repeat, next: await loadSchedule(repeat) };
  } catch (cause) {
    throw new CodedError(
      'STATE_RECORD_UNSUPPORTED',
      'this worker cannot read the schedule of a repeating job; upgrade the worker, or replace the job',
      { cause },
    );
  }
}

function checkTimeZone(timeZone: unknown): void {
  if (typeof timeZone !== 'string') throw new ArgumentTypeError('repeat.timeZone must be a string');
  try {
    Intl.DateTimeFormat('en', { timeZone });
  } catch {
    throw new ArgumentRangeError(
      "repeat.timeZone is not a known time zone; use an IANA name such as 'Europe/Berlin'",
    );
  }
}

function invalidCron(reason: string): Error {
  return new ArgumentRangeError(
    `repeat.cron is invalid: ${reason}; use the fields minute, hour, day, month and weekday, as in '30 2 * * MON'`,
  );
}
