/** Refuses a huge sparse array before `map` visits its holes, of which there can be billions. */
import { ArgumentTypeError } from '@htkv/state/internal';

/** Up to this length, the holes cost little, and the check of the items reports them. */
const UNCHECKED_LENGTH_MAX = 1 << 16;

/** Returns `list`. Throws a `TypeError` if it is a long array with a hole or an `undefined` item. */
export function withoutHoles<List>(list: List, name: string): List {
  if (Array.isArray(list) && list.length > UNCHECKED_LENGTH_MAX && list.includes(undefined))
    throw new ArgumentTypeError(`${name} must not contain holes or undefined items`);
  return list;
}
