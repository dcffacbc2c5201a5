/** Proves that a writer is refused, with nothing changed, wherever its mount shows an earlier state of a file that recovery trusts. */

import { utf8 } from '@htkv/base';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { cpSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';

import type { Lock } from '../../src/fs/file-system.ts';
import { NodeFileSystem } from '../../src/fs/lock/node-file-system.ts';
import { FILLER_BYTES_MAX } from '../../src/segment/preallocation.ts';
import type { LogStore } from '../../src/store/log-store.ts';
import { openTrialStore } from '../trial-store.ts';

/** Its directory stands for the cache, and direct reads go to `truth`. */
class CachingMount extends NodeFileSystem {
  readonly #truth: string;

  constructor(truth: string) {
    super();
    this.#truth = truth;
  }

  override lock(): Lock {
    return { claim: { token: 'token', isLocal: false }, release: () => undefined };
  }

  override readonly readUncached = (path: string, target: Uint8Array, offset: number): number | undefined => {
    if (basename(path) === 'LOCK') return undefined;
    // As FUSE does.
    if (offset >= readFileSync(path).length) return 0;
    return readFileSync(join(this.#truth, basename(path)))
      .subarray(offset)
      .copy(target);
  };
}

function open(directory: string, fileSystem: NodeFileSystem): LogStore {
  return openTrialStore({ fileSystem, directory, maxSegmentSize: 2 ** 20 });
}

/** Two copies of a store that was not closed; its last value has a file of its own. */
function unclosedStore(): [cache: string, truth: string] {
  const [directory, cache, truth] = [freshDirectory(), freshDirectory(), freshDirectory()];
  const store = open(directory, new NodeFileSystem());
  for (const [index, bytes] of [...Array<number>(40).fill(5000), 300_000].entries()) {
    const value = new Uint8Array(bytes).fill(1);
    store.apply([{ type: 'set', key: utf8('key'), value, version: index + 1, timestamp: 0 }]);
    store.commit(true);
  }
  for (const copy of [cache, truth])
    cpSync(directory, copy, { recursive: true, filter: (path) => !/lock$/i.test(path) });
  store.close();
  return [cache, truth];
}

const contentOf = (directory: string): Buffer[] =>
  readdirSync(directory).map((name) => readFileSync(join(directory, name)));

const CHANGES = {
  'a shorter size': (path: string) => truncateSync(path, 100),
  'a size that ends with a block': (path: string) => truncateSync(path, 2 ** 16),
  'a longer size': (path: string) => writeFileSync(path, 'more', { flag: 'a' }),
  'old zeros': (path: string) => {
    const bytes = readFileSync(path);
    const start = bytes.length - FILLER_BYTES_MAX;
    writeFileSync(path, bytes.fill(0, start, start + 64));
  },
};

test.for([
  ['segment', 'a shorter size'],
  ['segment', 'a size that ends with a block'],
  ['segment', 'a longer size'],
  ['segment', 'old zeros'],
  ['manifest', 'a shorter size'],
  ['value', 'a shorter size'],
] as const)('a %s with %s is refused', ([kind, change]) => {
  const [cache, truth] = unclosedStore();
  const path = join(
    cache,
    readdirSync(cache).findLast((name) => name.startsWith(kind))!,
  );
  CHANGES[change](path);
  const before = contentOf(cache);
  expect(() => open(cache, new CachingMount(truth))).toThrow(
    expect.objectContaining({ code: 'STORAGE_STALE_CACHE', details: { path } }),
  );
  expect(contentOf(cache)).toEqual(before);
});

test('a cache that is current is accepted', () => {
  const [cache] = unclosedStore();
  const store = open(cache, new CachingMount(cache));
  expect(store.progress.highestVersion).toBe(41);
  store.close();
});
