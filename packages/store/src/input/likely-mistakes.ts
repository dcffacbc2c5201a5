/** Refuses arguments that have the right type, but would not do what the caller means. */
import type { Command } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';

import type { Clocked } from '../base/clock.ts';

const BOUNDS = ['prefix', 'startsWith', 'gt', 'gte', 'lt', 'lte', 'through'];
/** As seconds, these times are in the years 2001 to 2286; as milliseconds, in early 1970. */
const [SECONDS_MIN, SECONDS_END] = [1e9, 1e10];

/** For `clear`, where an undefined bound would widen the range that is deleted. */
export function checkDefinedBounds(range: unknown): void {
  if (typeof range !== 'object' || range === null) return;
  for (const name of BOUNDS) {
    if (!(name in range) || Reflect.get(range, name) !== undefined) continue;
    throw new ArgumentTypeError(
      `${name} must not be undefined in clear(); pass a value, or omit the property`,
    );
  }
}

/** A computed range without its undefined bounds, which `clear` refuses. */
export function definedBounds<Range extends object>(range: Range): Partial<Range> {
  return Object.fromEntries(
    Object.entries(range).filter(([, bound]) => bound !== undefined),
  ) as Partial<Range>;
}

/** Throws a `RangeError` for a time in seconds. The clock of a test may really be in 1970. */
export function checkMilliseconds(expiresAt: number | undefined, clock: Clocked): void {
  if (expiresAt === undefined || expiresAt >= SECONDS_END || expiresAt < SECONDS_MIN) return;
  if (clock.now() < SECONDS_END) return;
  throw new ArgumentRangeError(
    'expiresAt must be in milliseconds since the epoch, but looks like seconds; multiply it by 1000, or use ttl',
  );
}

/** Returns `command` after {@link checkMilliseconds}. One with a timestamp repeats an earlier write, and is accepted. */
export function inMilliseconds<Checked extends Command>(command: Checked, clock: Clocked): Checked {
  if (command.timestamp !== undefined) return command;
  if (command.type === 'set') checkMilliseconds(command.expiresAt, clock);
  else if (command.type === 'batch') for (const each of command.commands) inMilliseconds(each, clock);
  return command;
}

/** Whether `prefix` is a string that is likely to be the start of longer names, as `'u1'` is of `'u10'`. */
export function endsInWord(prefix: unknown): boolean {
  return typeof prefix === 'string' && /[\p{L}\p{M}\p{N}]$/u.test(prefix.slice(-2));
}

/** The `toJSON` of ranges. They are lazy, so `JSON.stringify` would find no items. */
export const NOT_JSON: { toJSON(): never } = {
  toJSON() {
    throw new ArgumentTypeError(
      'a range cannot be converted to JSON, because it is read lazily; use JSON.stringify(await range.toArray())',
    );
  },
};
