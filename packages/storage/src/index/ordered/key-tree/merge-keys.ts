/** Joins and subtracts lists of keys in order. */
import { compareBytes } from '@htkv/base';

/** Each key once, up to `limit` keys. `direction` is -1 for reverse order. */
export function mergeKeys(
  some: readonly Uint8Array[],
  others: readonly Uint8Array[],
  direction: 1 | -1,
  limit: number,
): Uint8Array[] {
  const merged: Uint8Array[] = [];
  let left = 0;
  let right = 0;
  while (merged.length < limit && (left < some.length || right < others.length)) {
    const one = some[left];
    const other = others[right];
    const order = one === undefined ? 1 : other === undefined ? -1 : compareBytes(one, other) * direction;
    merged.push(order <= 0 ? one! : other!);
    if (order <= 0) left += 1;
    if (order >= 0) right += 1;
  }
  return merged;
}

/** The keys that are not among `others`. */
export function withoutKeys(
  keys: readonly Uint8Array[],
  others: readonly Uint8Array[],
  direction: 1 | -1,
): readonly Uint8Array[] {
  if (others.length === 0) return keys;
  let other = 0;
  return keys.filter((key) => {
    while (other < others.length && compareBytes(others[other]!, key) * direction < 0) other += 1;
    return other === others.length || compareBytes(others[other]!, key) !== 0;
  });
}
