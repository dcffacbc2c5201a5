/** The fence covers the syncs on the thread pool, and trusts the state of `LOCK` only where that shows every change. */
import { cpSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test, vi } from 'vitest';

import { identify, NodeFiles } from '../../src/fs/node-files.ts';
import { fencedFiles } from '../../src/fs/writer-fence.ts';

test('a background sync fails if another writer has taken the directory before it ends', async () => {
  const directory = freshDirectory();
  writeFileSync(join(directory, 'LOCK'), 'first');
  const generations = { published: () => 0, next: () => 1 };
  const files = fencedFiles(new NodeFiles(), directory, { token: 'first', isLocal: false }, generations);
  const file = files.create(join(directory, 'file'));
  await file.syncSoon!();
  const sync = file.syncSoon!();
  file.close();
  writeFileSync(join(directory, 'LOCK'), 'second');
  await expect(sync).rejects.toMatchObject({ code: 'EOTHERWRITER' });
});

/** A file of a local writer, whose clock only `writeAfter` advances. */
function localFile(system: NodeFiles): Disposable & { path: string; writeAfter(delayMs: number): void } {
  const path = freshDirectory();
  writeFileSync(join(path, 'LOCK'), 'first');
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  const directory = { path, realPath: path, identity: identify(path), lockIdentity: undefined };
  const claim = { token: 'first', isLocal: true, directory };
  const file = fencedFiles(system, path, claim, { published: () => 0, next: () => 1 }).create(
    join(path, 'file'),
  );
  return {
    path,
    writeAfter(delayMs) {
      now += delayMs;
      file.write(Uint8Array.of(1), 0);
    },
    [Symbol.dispose]() {
      file.close();
      clock.mockRestore();
    },
  };
}

test.skipIf(process.platform === 'win32').for<[string, (path: string) => void]>([
  ['another token', (path) => writeFileSync(join(path, 'LOCK'), 'second')],
  [
    'a copy of the directory',
    (path) => {
      const moved = join(freshDirectory(), 'moved');
      renameSync(path, moved);
      cpSync(moved, path, { recursive: true, preserveTimestamps: true });
    },
  ],
])('a writer that no longer reads its unchanged lock stops at %s', ([, change]) => {
  const system = new NodeFiles();
  using file = localFile(system);
  file.writeAfter(3_000);
  const opens = vi.spyOn(system, 'open');
  file.writeAfter(20);
  expect(opens).not.toHaveBeenCalled();
  change(file.path);
  expect(() => file.writeAfter(20)).toThrow('no longer owns');
});

test.for([20, 3_000])('a change within the same step of the file times is noticed %i ms later', (delayMs) => {
  using file = localFile(Object.assign(new NodeFiles(), { stateOf: () => [1] }));
  file.writeAfter(1_900);
  writeFileSync(join(file.path, 'LOCK'), 'other');
  expect(() => file.writeAfter(delayMs)).toThrow('no longer owns');
});
