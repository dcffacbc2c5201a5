/** Finds the stored values that a schema has altered, in time linear in the size of the document. */
import { isDeepStrictEqual, types } from 'node:util';
import { keyText } from '@htkv/state/internal';

import { isSparse } from '../encodings/extent.ts';
import { isPlainObject } from '../encodings/structured.ts';
import { bytesOf, isTaggedBytes, tagOf } from '../encodings/typed-arrays.ts';

export type Path = readonly PropertyKey[];

/** The first member that has its stored value in `input`, and another in `output`. Removal counts only with `keepsAll`. */
export function alteredPath(
  stored: unknown,
  input: unknown,
  output: unknown,
  keepsAll: boolean,
): Path | undefined {
  if (isDeepStrictEqual(input, output)) return undefined;
  return findAltered(new Origins(new ValueIds(), [stored]), input, output, keepsAll);
}

/** Whether `output` has all of `stored`. It may add properties, sort lists, trim strings and change their case. */
export function isPreserved(stored: unknown, output: unknown): boolean {
  const ids = new ValueIds((text) => text.trim().normalize().toUpperCase());
  const isKept = (value: unknown, kept: unknown): boolean => {
    if (value === undefined || ids.of(value) === ids.of(kept) || ids.haveSameItems(value, kept)) return true;
    const [before, after] = [membersOf(value), membersOf(kept)];
    if (before === undefined || after === undefined) return false;
    return [...before].every(([name, member]) => isKept(member, after.get(name)));
  };
  return isKept(stored, output);
}

export function membersOf(value: unknown): Map<unknown, unknown> | undefined {
  if (typeof value !== 'object') return undefined;
  if (isList(value)) return new Map([...value].entries());
  if (types.isMap(value)) return value;
  return isPlainObject(value) ? new Map(Object.entries(value)) : undefined;
}

function findAltered(origins: Origins, input: unknown, output: unknown, keepsAll: boolean): Path | undefined {
  const { ids } = origins;
  if (input === undefined || (output === undefined && !keepsAll) || ids.of(input) === ids.of(output))
    return undefined;
  const isStored = origins.has(input);
  const [given, returned] = [membersOf(input), membersOf(output)];
  if (isStored && (given === undefined || returned === undefined)) return [];
  if (given === undefined || (!isStored && ids.haveSameItems(input, output))) return undefined;
  for (const [name, value] of given) {
    const inner = isList(input) ? origins.items : origins.member(name);
    const path = inner && findAltered(inner, value, returned?.get(name), keepsAll);
    if (path !== undefined) return [typeof name === 'number' ? name : String(name), ...path];
  }
  return isStored && isList(input) && returned!.size > given.size ? [] : undefined;
}

/** The stored values that a member can come from. There are several below a list, whose items may have moved. */
class Origins {
  readonly ids: ValueIds;
  readonly #values: unknown[];
  #known: Set<number> | undefined;
  #items: Origins | undefined;
  #members: Map<unknown, Origins> | undefined;

  constructor(ids: ValueIds, values: unknown[]) {
    this.ids = ids;
    this.#values = values;
  }

  has(value: unknown): boolean {
    return (this.#known ??= this.ids.ofAll(this.#values)).has(this.ids.of(value));
  }

  get items(): Origins | undefined {
    this.#items ??= this.#of(this.#entries());
    return this.#items.#values.length === 0 ? undefined : this.#items;
  }

  member(name: unknown): Origins | undefined {
    this.#members ??= new Map(
      Array.from(
        Map.groupBy(this.#entries(), ([each]) => each),
        ([each, entries]) => [each, this.#of(entries)],
      ),
    );
    return this.#members.get(name);
  }

  #entries(): [unknown, unknown][] {
    return this.#values.flatMap((value) => [...(membersOf(value) ?? [])]);
  }

  #of(entries: [unknown, unknown][]): Origins {
    return new Origins(
      this.ids,
      entries.map(([, value]) => value),
    );
  }
}

/** Gives deeply equal values the same number. */
class ValueIds {
  readonly #byValue = new Map<unknown, number>();
  readonly #byContent = new Map<string, number>();
  readonly #normalize: (text: string) => string;

  constructor(normalize = (text: string): string => text) {
    this.#normalize = normalize;
  }

  of(given: unknown): number {
    const value = typeof given === 'string' ? this.#normalize(given) : given;
    const known = this.#byValue.get(value);
    if (known !== undefined) return known;
    const fresh = this.#byValue.size;
    // Set first, because the value may contain itself.
    this.#byValue.set(value, fresh);
    const content = typeof value === 'object' ? this.#contentOf(value) : undefined;
    if (content === undefined) return fresh;
    const id = this.#byContent.get(content) ?? fresh;
    this.#byContent.set(content, id);
    this.#byValue.set(value, id);
    return id;
  }

  ofAll(values: Iterable<unknown>): Set<number> {
    return new Set(Array.from(values, (value) => this.of(value)));
  }

  /** Whether both are lists that differ only in order and duplicates. */
  haveSameItems(one: unknown, other: unknown): boolean {
    return isList(one) && isList(other) && isDeepStrictEqual(this.ofAll(one), this.ofAll(other));
  }

  #contentOf(value: unknown): string | undefined {
    if (Array.isArray(value) && isList(value))
      return `array ${Array.from(value, (item) => this.of(item)).join()}`;
    if (types.isDate(value)) return `date ${value.getTime()}`;
    if (types.isUint8Array(value)) return `bytes ${keyText(value)}`;
    if (isTaggedBytes(value)) return `${tagOf(value)} ${keyText(bytesOf(value))}`;
    if (types.isSet(value)) return `set ${Array.from(this.ofAll(value), String).sort().join()}`;
    const members = membersOf(value);
    if (members === undefined) return undefined;
    const pairs = Array.from(members, ([name, member]) => `${this.of(name)}:${this.of(member)}`);
    return `${types.isMap(value) ? 'map' : 'object'} ${pairs.sort().join()}`;
  }
}

/** Only the copy of a value that is too large has a sparse array, which is compared by identity. */
function isList(value: unknown): value is unknown[] | Set<unknown> {
  return (Array.isArray(value) && !isSparse(value)) || types.isSet(value);
}
