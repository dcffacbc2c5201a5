/** A loop for long work that needs no single state, such as a copy. It holds no state for long, and continues if it loses one. */
import { errorCode } from '@htkv/state';

import { checkRange, optionsOf, type RangeOptions } from '../input/range.ts';

/** What one request returns. */
const PAGE_ITEMS = 1000;

/** Unlike `pagesOf`, it never has a whole page of large values in memory. */
export async function* inPages<Item extends Uint8Array | readonly [key: Uint8Array, ...unknown[]]>(
  range: RangeOptions | undefined,
  list: (page: RangeOptions) => AsyncIterable<Item>,
): AsyncGenerator<Item, void, undefined> {
  const checked = checkRange(range);
  let last: Uint8Array | undefined;
  for (let left = checked.isEmpty ? 0 : checked.limit; left > 0;) {
    const limit = Math.min(left, PAGE_ITEMS);
    let count = 0;
    try {
      for await (const item of list(optionsOf(checked, limit, last))) {
        // The caller may change the keys that it gets.
        last = new Uint8Array(ArrayBuffer.isView(item) ? item : item[0]);
        count += 1;
        yield item;
      }
      if (count < limit) return;
    } catch (error) {
      if (count === 0 || errorCode(error) !== 'ENGINE_SNAPSHOT_LOST') throw error;
    }
    left -= count;
  }
}
