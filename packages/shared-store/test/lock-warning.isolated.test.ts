/** Proves that a long wait for a holder that does not share is announced once, and a handover is not. */
import { SingleNodeEngine } from '@htkv/engine';
import { CodedError } from '@htkv/store';
import { realTime } from '@htkv/store/internal';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { openShared } from '../src/member/open-shared.ts';
import { freshDirectory } from './fresh-directory.ts';

const CONFIG = { memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };

beforeEach(() => {
  let nowMs = 0;
  vi.spyOn(realTime, 'now').mockImplementation(() => nowMs);
  vi.spyOn(realTime, 'sleep').mockImplementation(async () => void (nowMs += 2_000));
});
afterEach(() => void vi.restoreAllMocks());

test('a wait for an engine that does not share warns once', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const options = { dataDir: freshDirectory(), ...CONFIG };
  await using _ = await SingleNodeEngine.open(options);
  await expect(openShared(options)).rejects.toMatchObject({ code: 'STORAGE_LOCKED' });
  expect(warn.mock.calls).toEqual([
    [expect.stringMatching(/30 seconds.* this process .*open\(url\)/), { code: 'HTKV_WAITING_FOR_LOCK' }],
  ]);
});

test('a slow handover does not warn', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const options = { dataDir: freshDirectory(), ...CONFIG };
  const owner = await openShared(options);
  await using guest = await openShared(options);
  const open = vi.spyOn(SingleNodeEngine, 'open');
  for (let count = 0; count < 6; count += 1)
    open.mockRejectedValueOnce(new CodedError('STORAGE_LOCKED', 'another guest is recovering the store'));
  await owner.close();
  await guest.put('a', '1');
  expect(open.mock.calls.length).toBeGreaterThan(6);
  expect(warn).not.toHaveBeenCalled();
});
