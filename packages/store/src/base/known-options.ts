/** Checks the option objects, functions and numbers that callers pass: an unknown property is an error, never ignored. */
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';

/**
 * Throws a `TypeError` unless `options` is an object with no other properties than `known`. `name` describes it
 * in messages. `advice` says what to use instead of a property that other calls take.
 */
export function checkKnownOptions(
  options: unknown,
  known: readonly string[],
  name: string,
  advice?: Readonly<Record<string, string>>,
): asserts options is object {
  if (typeof options !== 'object' || options === null || Array.isArray(options)) {
    throw new ArgumentTypeError(`${name} must be an object, received ${kindOf(options)}`);
  }
  for (const property of Object.keys(options)) {
    if (known.includes(property)) continue;
    const valid = known.length === 0 ? 'omit it' : `valid properties: ${known.join(', ')}`;
    const remedy = advice !== undefined && Object.hasOwn(advice, property) ? advice[property] : valid;
    throw new ArgumentTypeError(`unknown property ${JSON.stringify(property)} in ${name}; ${remedy}`);
  }
}

/** Throws a `TypeError` unless `given` is a function. */
export function checkFunction(given: unknown, name: string): void {
  if (typeof given === 'function') return;
  throw new ArgumentTypeError(`${name} must be a function, received ${kindOf(given)}`);
}

/** Throws a `TypeError` unless `value` is a number, and a `RangeError` unless it is from `least` to `most`. */
export function checkNumber(option: string, value: unknown, least: number, most: number): void {
  if (typeof value !== 'number') {
    throw new ArgumentTypeError(`${option} must be a number, received ${shown(value)}`);
  }
  if (value >= least && value <= most) return;
  const range = least === most ? `${least}` : `between ${least} and ${most}`;
  throw new ArgumentRangeError(`${option} must be ${range}, received ${value}`);
}

/** {@link checkNumber} for a whole number. */
export function checkInteger(option: string, value: unknown, least: number, most: number): void {
  checkNumber(option, value, least, most);
  if (Number.isSafeInteger(value)) return;
  throw new ArgumentRangeError(`${option} must be an integer, received ${String(value)}`);
}

/**
 * For error messages: strings, numbers and booleans as they are; of anything else only its type, never its
 * content.
 */
export function shown(received: unknown): string {
  if (typeof received === 'string') return JSON.stringify(received);
  return typeof received === 'number' || typeof received === 'boolean' ? String(received) : kindOf(received);
}

/** The type of a value for error messages, without its content. */
export function kindOf(received: unknown): string {
  if (received === undefined || received === null) return String(received);
  if (Array.isArray(received)) return 'an array';
  return typeof received === 'object' ? 'an object' : `a ${typeof received}`;
}
