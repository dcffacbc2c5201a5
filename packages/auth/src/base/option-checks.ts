/** Checks that all options share. */
import { kindOf, outOfRange, wrongType } from './failure.ts';

/** Throws a `TypeError` unless `options` is an object with no other properties than `known`. */
export function checkNames(
  options: unknown,
  known: readonly string[],
  name: string,
): asserts options is object {
  if (typeof options !== 'object' || options === null || Array.isArray(options)) {
    throw wrongType(`expected ${name} to be an object, got ${kindOf(options)}`);
  }
  const unknown = Object.keys(options).find((property) => !known.includes(property));
  if (unknown === undefined) return;
  throw wrongType(
    `expected ${name} to have no properties but ${known.join(', ')}, got ${JSON.stringify(unknown)}`,
  );
}

/** Returns `value` if it is an integer of at least `least`. Throws a `TypeError` or `RangeError`. */
export function checkWhole(value: unknown, name: string, least = 0): number {
  if (typeof value !== 'number') throw wrongType(`expected ${name} to be a number, got ${kindOf(value)}`);
  if (Number.isSafeInteger(value) && value >= least) return value;
  throw outOfRange(`expected ${name} to be a safe integer from ${least}, got ${value}`);
}
