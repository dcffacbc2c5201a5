/**
 * `update` and `migrate` make the schema's input from its earlier output. A schema that transforms would do so a second time to the
 * members that they leave alone, so that is refused.
 */
import { isDeepStrictEqual, types } from 'node:util';
import type { Awaitable } from '@htkv/store';
import { isPromise, whenReady } from '@htkv/store/internal';

import { copyOf, isPlainObject } from '../encodings/structured.ts';
import { invalid, type Validate } from './schema.ts';

type Path = readonly PropertyKey[];
type Change = (stored: unknown) => unknown;

/** What is to be stored. Rejects with `DOCUMENTS_INVALID`. */
export async function updated(stored: unknown, change: Change, validate: Validate): Promise<unknown> {
  const before = copyOf(stored);
  const given = change(stored);
  const input = copyOf(given);
  const output = await validate(given);
  const path = alteredPath([before], input, copyOf(output), true);
  if (path === undefined) return output;
  throw altered(path, 'the change');
}

/**
 * What is to be read. A new version of the schema may remove members, and may normalise them, which changes nothing the second
 * time. Throws, or rejects with, `DOCUMENTS_INVALID`.
 */
export function migrated(
  old: unknown,
  migrate: Change,
  validate: Validate,
  canWait: boolean,
): Awaitable<unknown> {
  const before = copyOf(old);
  const given = migrate(old);
  const input = copyOf(given);
  const valid = validate(given);
  if (isPromise(valid) && !canWait) {
    valid.then(undefined, () => undefined);
    return input;
  }
  return whenReady(valid, (output) => {
    const own = copyOf(output);
    const path = alteredPath([before], input, own, false);
    if (path === undefined) return output;
    const check = (again: unknown): unknown => {
      if (isDeepStrictEqual(again, own)) return output;
      throw altered(path, 'migrate');
    };
    const again = secondOutput(output, validate);
    return canWait ? whenReady(again, check) : check(again);
  });
}

/** Undefined if the schema refuses its own output. */
function secondOutput(output: unknown, validate: Validate): Awaitable<unknown> {
  try {
    const again = validate(copyOf(output));
    return isPromise(again) ? Promise.resolve(again).then(copyOf, () => undefined) : copyOf(again);
  } catch {
    return undefined;
  }
}

/**
 * The first member that the schema was given as it is stored, and has returned otherwise. The items of a list may have moved, so
 * `stored` has every value that the member can come from.
 */
function alteredPath(
  stored: unknown[],
  input: unknown,
  output: unknown,
  keepsAll: boolean,
): Path | undefined {
  if (input === undefined || (output === undefined && !keepsAll)) return undefined;
  if (stored.length === 0 || isDeepStrictEqual(input, output)) return undefined;
  const isStored = has(stored, input);
  const [given, returned] = [membersOf(input), membersOf(output)];
  if (given === undefined || returned === undefined) {
    if (isStored) return [];
    // The schema has made one value of these members, or has removed them.
    if (given === undefined) return undefined;
  }
  if (isList(input) && isList(output) && !isStored && haveSameItems([...input], [...output]))
    return undefined;
  const earlier = stored.flatMap((each) => membersOf(each) ?? []);
  const items = isList(input) ? earlier.flatMap((members) => [...members.values()]) : undefined;
  for (const [name, value] of given) {
    const sources =
      items ?? earlier.filter((members) => members.has(name)).map((members) => members.get(name));
    const path = alteredPath(sources, value, returned?.get(name), keepsAll);
    if (path !== undefined) return [typeof name === 'number' ? name : String(name), ...path];
  }
  return isStored && isList(input) && returned!.size > given.size ? [] : undefined;
}

function membersOf(value: unknown): Map<unknown, unknown> | undefined {
  if (isList(value)) return new Map([...value].entries());
  if (types.isMap(value)) return value;
  return isPlainObject(value) ? new Map(Object.entries(value)) : undefined;
}

function isList(value: unknown): value is unknown[] | Set<unknown> {
  return Array.isArray(value) || types.isSet(value);
}

/** As after a schema has sorted a list, or removed its duplicates. */
function haveSameItems(one: unknown[], other: unknown[]): boolean {
  return one.every((item) => has(other, item)) && other.every((item) => has(one, item));
}

function has(values: unknown[], value: unknown): boolean {
  return values.some((each) => isDeepStrictEqual(each, value));
}

function altered(path: Path, source: string): Error {
  const message = `the schema would alter or remove a stored value that ${source} has left alone. Return it as the schema's input, or use a schema that leaves its own output unchanged`;
  return invalid([{ message, path }], message);
}
