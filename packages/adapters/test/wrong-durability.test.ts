/** Proves that an adapter warns of a wrong `durability` when it is made, and not only at its first write. */
import { HtkvKeyv } from '@htkv/adapters/keyv';
import { HtkvLevel } from '@htkv/adapters/level';
import { htkvDriver } from '@htkv/adapters/unstorage';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory, smallEngine } from './fresh-engine.ts';

const dataDir = freshDirectory();

test('each adapter warns at once', async () => {
  await using store = smallEngine(dataDir);
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  for (const durability of ['os', 'tape'] as 'os'[]) {
    void new HtkvKeyv(store, { durability });
    htkvDriver({ store, durability });
    await new HtkvLevel(store, { durability }).close();
  }
  expect(warn.mock.calls).toEqual(
    ['HtkvKeyv', 'htkvDriver', 'HtkvLevel'].map((name) => [
      expect.stringContaining(name),
      { code: 'HTKV_WRONG_DURABILITY' },
    ]),
  );
});
