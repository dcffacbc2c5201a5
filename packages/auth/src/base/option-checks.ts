/** Checks that all options share. */
import { kindOf, outOfRange, wrongType } from './failure.ts';

/** Returns `value` if it is an integer of at least `least`. Throws a `TypeError` or `RangeError`. */
export function checkWhole(value: unknown, name: string, least = 0): number {
  if (typeof value !== 'number') throw wrongType(`expected ${name} to be a number, got ${kindOf(value)}`);
  if (Number.isSafeInteger(value) && value >= least) return value;
  throw outOfRange(`expected ${name} to be a safe integer from ${least}, got ${value}`);
}
