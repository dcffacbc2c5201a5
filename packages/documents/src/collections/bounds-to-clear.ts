/** Refuses ranges with which `clear` would delete more than the caller has meant. */
import { prefixEnd } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import { encodings, type RangeOptions } from '@htkv/store';
import { boundsOf, checkRange, encodeTuple } from '@htkv/store/internal';

import { restOf } from '../base/cursor.ts';
import { copyOf } from '../encodings/structured.ts';
import { typeOf } from '../read/tuple-shapes.ts';
import { BOUNDS, partsOf, SELECTORS, TEXT_PREFIX_ADVICE, textPrefixOf, undefinedBound } from './keys.ts';

export interface KeyLister {
  keys(range: RangeOptions): AsyncIterable<Uint8Array>;
}

/**
 * The bounds to delete, given `range` and its `bounds` as bytes. Rejects with a `TypeError`. With `hasMixedKeys`, the type of a bound
 * is compared only with the keys in the range.
 */
export async function boundsToClear(
  store: KeyLister,
  range: object,
  bounds: RangeOptions,
  hasMixedKeys = false,
): Promise<RangeOptions> {
  const [text, checked] = [textPrefixOf(range), checkRange({ ...bounds, reverse: false })];
  await checkTypes(store, range, hasMixedKeys ? boundsOf(checked.keys) : {});
  if (text === undefined) return bounds;
  const prefix = encodeTuple([text]);
  const longer = restOf(checked, prefixEnd(prefix));
  let hasLonger = false;
  for await (const key of longer.isEmpty
    ? []
    : store.keys({ ...boundsOf(longer.keys), signal: checked.signal })) {
    hasLonger = true;
    if (isCompound(key))
      throw new ArgumentTypeError(
        'clear() refuses a string prefix on compound (array) keys, ' +
          "because a prefix such as 'u-' would also delete ['u-2', ...]; " +
          TEXT_PREFIX_ADVICE,
      );
  }
  // Such a key may be written while the others are deleted.
  return hasLonger ? bounds : { ...bounds, prefix };
}

/** A text ends at its first 0. */
function isCompound(key: Uint8Array): boolean {
  return key.subarray(0, -1).includes(0);
}

/**
 * Keys are sorted by type first, so a bound of another type selects all of them or none. Rejects with a `TypeError` for such a
 * bound, and for an undefined one. Reads two keys for each part of a bound, `within` the given bounds.
 */
async function checkTypes(store: KeyLister, range: object, within: RangeOptions): Promise<void> {
  const bounds = Object.entries(range).filter(([name]) => BOUNDS.includes(name));
  for (const [name, bound] of bounds) if (bound === undefined) throw undefinedBound(name);
  for (const [name, bound] of copyOf(bounds) as [string, unknown][]) {
    const parts = SELECTORS.has(name) ? [] : partsOf(bound);
    for (const [at, part] of parts.entries()) {
      const prefix = encodeTuple(parts.slice(0, at));
      for (const reverse of [false, true]) {
        let key: Uint8Array | undefined;
        for await (const first of store.keys({ ...within, prefix, reverse, limit: 1 })) key = first;
        const stored = key && encodings.tuple.decode(key)[at];
        if (stored === undefined || stored === null || typeOf(stored) === typeOf(part)) continue;
        throw new ArgumentTypeError(
          `${name} must have the same type as the keys (${typeOf(stored)}), received ${typeOf(part)}; ` +
            'convert it, or limit the range with a prefix',
        );
      }
    }
  }
}
