/** Proves on a real FUSE mount, whose caches ignore changes from outside, that a writer sees those changes or is refused. */

import { once } from 'node:events';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { describe, expect, test } from 'vitest';

import { forkInContainer, killContainer, whyNoMounts } from './container.ts';

const reason = whyNoMounts();

async function seenIn(scenario: string): Promise<unknown> {
  const child = forkInContainer('app', new URL('./use-mount.ts', import.meta.url), [
    freshDirectory(),
    scenario,
  ]);
  const [answer] = (await Promise.race([once(child, 'message'), once(child, 'close')])) as [
    { seen?: unknown }?,
  ];
  await killContainer(child);
  return answer?.seen;
}

describe.skipIf(reason !== undefined)(`a mount with caches ${reason ?? ''}`, () => {
  test('shows a file that was made, has grown or was cut', async () => {
    expect(await seenIn('sizes')).toEqual(['ENOENT', 'made', 'made and grown', 'cut']);
  });

  test('refuses a writer if it has old pages of the log, and a new mount finds all writes', async () => {
    expect(await seenIn('pages')).toEqual(['STORAGE_STALE_CACHE', 303]);
  });

  test('opens a store that no other mount writes', async () => {
    expect(await seenIn('alone')).toEqual([0, 300, 303]);
  });

  test('shows the current holder of the lock', async () => {
    expect(await seenIn('holder')).toEqual([
      ['1998', '1998'],
      ['1999', '1999'],
    ]);
  });

  test('does not hide from a writer that another one has taken the lock', async () => {
    expect(await seenIn('fence')).toMatch('another process has opened the store for writing');
  });
});
