/** Checks that all options share. */
import { kindOf, outOfRange, wrongType } from './failure.ts';

/** Returns `value` if it is an integer of at least `least`. Throws a `TypeError` or `RangeError`. */
export function checkWhole(value: unknown, name: string, least = 0): number {
  if (typeof value !== 'number') throw wrongType(`${name} must be a number, received ${kindOf(value)}`);
  if (Number.isSafeInteger(value) && value >= least) return value;
  throw outOfRange(`${name} must be a safe integer of at least ${least}, received ${value}`);
}
