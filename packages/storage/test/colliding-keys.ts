/** Finds keys whose hashes collide. */
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';

/** Pairs of keys of one length that have the same hash. */
export function collidingKeys(store: LogStore, count: number): Uint8Array[][] {
  const nameOf = (index: number): Uint8Array =>
    utf8(`${Math.imul(index, 0x9e3779b1) >>> 0}`.padStart(12, '-'));
  const seen = new Map<number, number>();
  const pairs: Uint8Array[][] = [];
  for (let index = 0; pairs.length < count; index += 1) {
    const hash = store.view.hashOf(nameOf(index));
    if (seen.has(hash)) pairs.push([nameOf(seen.get(hash)!), nameOf(index)]);
    seen.set(hash, index);
  }
  return pairs;
}
