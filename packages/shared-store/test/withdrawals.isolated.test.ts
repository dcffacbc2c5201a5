/** Proves that a guest can withdraw a write when it cannot open a file. */
import * as fs from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { openShared } from '@htkv/shared-store';
import { expect, test, vi } from 'vitest';

import type { Once } from '../src/protocol/requests.ts';
import { Withdrawals } from '../src/protocol/withdrawals.ts';

vi.mock('node:fs', { spy: true });

test.for(['EMFILE', 'ENOSPC'])('a write is withdrawn in spite of %s', async (code) => {
  const dataDir = freshDirectory();
  await using _ = await openShared({ dataDir, memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 });
  const folder = join(dataDir, '.htkv-shared');
  const [withdrawals, write] = [new Withdrawals(folder), { id: 'a' } as Once];
  const before = fs.readdirSync(folder);
  vi.mocked(fs.writeFileSync).mockImplementationOnce(() => {
    throw Object.assign(new Error(code), { code });
  });
  withdrawals.add(write);
  expect([withdrawals.take(write), withdrawals.take(write), fs.readdirSync(folder)]).toEqual([
    true,
    false,
    before,
  ]);
});
