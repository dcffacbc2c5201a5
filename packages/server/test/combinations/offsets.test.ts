/** Proves that an offset finds the right documents on every store, and that an asynchronous store does not list what it passes. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { Resources } from '@htkv/development/resources';
import { collection } from '@htkv/documents';
import { LogStore } from '@htkv/storage/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { SAME_AS_ENGINE, STORE_NAMES, STORES } from './stores.ts';

interface Row {
  readonly id: number;
}

const IDS = Array.from({ length: 4000 }, (_, id) => id);
const isExpired = (id: number): boolean => id % 97 === 0;
const LIVE = IDS.filter((id) => !isExpired(id));

test.for(STORE_NAMES.filter((name) => !SAME_AS_ENGINE.has(name)))('%s', async (name) => {
  const resources = new Resources();
  const { store } = await STORES[name]!.open(`${freshDirectory()}/store`, resources.use);
  onTestFinished(() => resources.close());
  const indexes = { down: (row: Row): number => -row.id };
  const rows = await collection(store, 'rows', { key: (row: Row) => row.id, indexes });
  for (let at = 0; at < IDS.length; at += 400)
    await rows.putMany(IDS.slice(at, at + 400).map((id) => ({ id })));
  for (const id of IDS.filter(isExpired)) await rows.put({ id }, { expiresAt: 1 });

  const collect = vi.spyOn(LogStore.prototype, 'collectEntries');
  onTestFinished(() => collect.mockRestore());
  for (const offset of [1, 700, 3500, LIVE.length - 1, LIVE.length, IDS.length]) {
    for (const reverse of [false, true]) {
      const expected = (reverse ? LIVE.toReversed() : LIVE).slice(offset, offset + 3);
      collect.mockClear();
      expect((await rows.page({ offset, reverse, limit: 3 })).keys).toEqual(expected);
      expect((await rows.by.down.page({ offset, reverse: !reverse, limit: 3 })).keys).toEqual(expected);
      // The scans of a tier and of a cluster ask for headers.
      const own = collect.mock.calls.filter(
        ([, , , query]) => typeof query === 'boolean' || query.heads !== true,
      );
      const listed = own.reduce((sum, [, , limit]) => sum + limit, 0);
      if (offset > 3000 && !store.supports.synchronous) expect(listed).toBeLessThan(offset);
    }
  }
});
